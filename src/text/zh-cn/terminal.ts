import { formatCount } from "../../text/count.ts";
import type { Messages } from "../messages.ts";
import { causeText } from "./endings.ts";

export const terminal: Messages["terminal"] = {
  summary: {
    limits: "本机程序的限制",
    stillBroken: (outcome) => `集群仍未恢复（${outcome}）`,
    leftBroken: (run) => `立即修复：firedrill recover ${run}`,
    incomplete: (why) => `记录不完整：${why}`,
    recoveries: "其他恢复时间（自故障起）",
    recovery: (what, time) => `${what} ${time}`,
    report: (file) => `报告：${file}`,
    playbooks: (count, outcomes) => `${count} 份演练手册：${outcomes}`,
    outcomeCount: (count, outcome) => `${outcome} ${count} 次`,
    rendered: (file, verdict) => `${file}：${verdict}`,
  },

  repeats: {
    title: (runs, playbook, outcomes) => `${playbook} 运行 ${runs} 次：${outcomes}`,
    min: "最小",
    median: "中位",
    max: "最大",
    each: "每次运行",
    seeds: (seeds) => `随机种子：${seeds}`,
  },

  next: {
    title: "接下来：",
    list: "查看 Firedrill 自带的全部演练手册",
    plan: "查看一次演练会做什么、如何回滚",
    up: "启动一个供演练用的集群",
    init: "编写第一份自己的演练手册",
  },

  live: {
    up: "正常",
    down: (time) => `已中断 ${time}`,
    wasDown: (time) => `正常，曾中断 ${time}`,
    noAnswer: "尚无应答",
    legend: "█ 正常  ▒ 部分失败  ░ 中断  · 未采样",
  },

  notice: {
    started: (title, target, operator, host, run) =>
      `${target} 演练开始：“${title}”，执行人 ${operator}。如需停止并回滚，请在 ${host} 上运行：firedrill stop ${run}`,
    step: (target, step, victims) => `${target} 演练中：${step}${victims === "" ? "" : `（${victims}）`}`,
    finished: (title, target, outcome, reason) => `${target} 演练结束：“${title}”，结果：${outcome}。${reason}`,
    leftBroken: (host) => `集群仍处于故障状态。请在 ${host} 上运行：firedrill recover`,
  },

  answer: {
    title: "本次演练的告警",
    about: "Firedrill 收到了以下告警。看到后请确认：演练正在等待确认。",
    none: "尚未收到告警。",
    name: "您的姓名",
    button: "确认",
    answered: (who) => `已由 ${who} 确认`,
    nameless: "请说明您是谁：by=姓名。",
    unknown: "没有触发过这个告警。",
    notWebhook: "这不是 Alertmanager 的 webhook（版本 4）。",
    tooLarge: "内容超出 webhook 的大小上限。",
  },

  progress: {
    run: (run, seed) => `运行 ${run}（随机种子 ${seed}）`,
    guard: (guard, detail) => `护栏 ${guard}：${detail}`,
    before: (assertion, seen) => `稳态：${assertion}：${seen}`,
    during: (assertion, seen) => `检查：${assertion}：${seen}`,
    after: (assertion, seen) => `演练后：${assertion}：${seen}`,
    probes: (rows) => `${rows} 行探针正在运行`,
    probesAndSentinel: (rows) => `${rows} 行探针正在运行，哨兵正在写入`,
    step: (name, drill) => `${name}（${drill}）`,
    undoRecorded: (operations, members) => `已记录回滚方式：${operations} 个操作，涉及 ${members}`,
    noMember: "无成员",
    act: { break: "注入故障", recover: "恢复", undo: "回滚", cleanup: "清理", "dead-man": "自动回滚定时器" },
    acted: (phase, command, time) => `${phase}：${command}（${time}）`,
    actFailed: (phase, command, evidence) => `${phase}失败：${evidence}（${command}）`,
    proved: (why) => `故障已生效：${why}`,
    notAccomplished: (why) => `【未能完成】${why}`,
    unproved: (why) => `【效果未证实】${why}`,
    soaking: (time) => `稳定观察 ${time}`,
    holding: (time) => `保持 ${time}`,
    undone: "已回滚并验证",
    notUndone: (why) => `【回滚未核实】${why}`,
    observed: {
      dataVerified: (detail) => `数据校验：${detail}`,
      redundancyRestored: (detail) => `冗余恢复：${detail}`,
      normalRestored: (detail) => `演练后的稳态：${detail}`,
      redundancyLost: (detail) => `冗余丢失：${detail}`,
    },
    data: (acked, lost) => `数据：已确认的 ${acked} 次写入中丢失 ${lost} 次`,
    nothingLeft: "没有残留",
    leftBehind: (what) => `留有残留：${what}`,
    ended: (by, why) => `提前结束（${causeText(by)}）：${why}`,
    stalled: (time) => `本机停顿了 ${time}：这段时间未采样`,
    recovering: (why) => `正在恢复：${why}`,
    deadManFired: "自动回滚定时器已经触发过",
  },

  run: {
    title: (title, file) => `${title}（${file}）`,
    kept: (target) => `已保留：firedrill status、firedrill down ${target}`,
    todo: "下一步：",
    takingDown: "正在移除一次性集群",
    healthy: (time, why) => `${time} 后恢复健康：${why}`,
    notHealthy: (time, why) => `${time} 后仍不健康，因此不再运行下一份演练手册：${why}`,
    notWritten: (why, dir) => `无法写出报告：${why}；运行日志完整，请稍后再试：firedrill report render ${dir}`,
  },

  recover: {
    running: (run, pid) => `${run} 仍在运行（pid ${pid}）；结束它：firedrill stop ${run}`,
    restored: (what) => `已恢复原状：${what}`,
    stillBroken: (what) => `【仍未复原】${what}`,
    nothing: "没有需要恢复的内容",
    leftBroken: "集群仍未恢复。查看问题：firedrill status；删除一次性集群：firedrill down NAME",
    sweepNext: (target) => `运行日志未记录之处（如已停止的 API 服务器）可这样复原：firedrill recover --target ${target} --sweep`,
    targetGone: (run, target) => `${run}：其演练对象 ${target} 已不存在`,
    forgotten: (run, target) => `${run} 已关闭；未在 ${target} 上恢复任何内容`,
    takenDown: (target) => `一次性演练对象 ${target} 已移除`,
    pending: (run, target, what) => `${run}，位于 ${target}：${what}`,
    notClosed: "没有正常结束；没有需要回滚的操作",
    residue: (what, fix) => `${what}：${fix}`,
    byHand: "需人工处理",
  },

  index: {
    written: (file, runs, attempts) => `${file}：${formatCount(runs)} 次运行，台账中有 ${formatCount(attempts)} 次尝试`,
  },
};
