import { formatCount } from "../../text/count.ts";
import type { Messages } from "../messages.ts";

export const evidence: Messages["evidence"] = {
  ok: "成立",
  fail: "不成立",
  of: (what, why) => `${what}：${why}`,
  notChecked: (what) => `未检查：${what}`,

  checks: {
    complete: "清单完整",
    "files present": "文件齐全",
    "files unchanged": "文件未变",
    "nothing added": "没有多余",
    journal: "运行日志",
    sealed: "已封存",
    "run.json": "run.json 记录",
    reports: "报告",
    identity: "运行编号",
    ledger: "台账",
    signature: "签名",
    key: "密钥",
    envelope: "信封",
    attestation: "鉴证",
    approval: "批准",
    approver: "批准人",
    operator: "执行人",
    review: "评审",
    "reviewed run": "所评审的运行",
    "review signature": "评审签名",
    "review key": "评审密钥",
    original: "原件",
  },

  verify: {
    holds: "就已检查的内容而言成立",
    doesNotHold: (why) => `【不成立】${why}`,
    allHold: (runs) => `${formatCount(runs)} 次运行：全部成立`,
    someDoNot: (runs, failed) => `${formatCount(runs)} 次运行：${failed} 次不成立`,
  },

  ledger: {
    holds: (file, scope) => `✓ 成立：${file}：${scope}`,
    doesNotHold: (file, scope) => `✗ 不成立：${file}：${scope}`,
    scope: (lines, attempts, folders) =>
      `${formatCount(lines)} 行，${formatCount(attempts)} 次尝试，与 ${formatCount(folders)} 个运行文件夹对照`,
    open: (run) => `未结束：${run}（仍在运行，或执行进程已死亡：firedrill status）`,
    head: (digest) => `台账头摘要 ${digest}`,
    merged: (file, lines, sources) => `${file}：${formatCount(lines)} 行，来自 ${formatCount(sources)} 个来源`,
  },

  pack: {
    written: (file, runs, quarter, holding) =>
      `${file}：${quarter} 的 ${formatCount(runs)} 次运行，就已检查的内容而言其中 ${holding} 次成立`,
    doesNotHold: (folder, why) => `不成立：${folder}：${why}`,
    leftOut: (folder, why) => `未收入：${folder}：${why}`,
    salts: (file) => `${file}：被移除的值及其盐值；请自行保存，不要交给他人`,
  },

  review: {
    none: (run) => `${run}：未评审`,
    decision: { accepted: "予以接受", "accepted-with-findings": "带发现项接受", rejected: "不予接受" },
    severity: { critical: "严重", high: "高", medium: "中", low: "低" },
    title: (run, decision, by, at) => `${run}：${decision}，评审人 ${by}，${at}`,
    ranIt: (name) => `${name}（也是演练的执行者）`,
    reported: (title, to) => `${title}，已报告给 ${to}`,
    revision: (revision, key) => `第 ${revision} 版，${key}（签名由以下命令检查：firedrill report verify）`,
    notSigned: "没有签名",
    signed: (key) => `由密钥 ${key} 签名`,
    signedOwn: (key) => `由密钥 ${key} 签名，运行也由该密钥签名`,
    retestOf: (run) => `复测对象为 ${run}`,
    counts: (findings, open, overdue) => `${formatCount(findings)} 个发现项，${open} 个未关闭，${overdue} 个已逾期`,
    finding: (id, severity, title, parts) => `${id}  ${severity}  ${title}：${parts}`,
    openFor: (days) => `未关闭 ${formatCount(days)} 天`,
    closed: {
      fixed: (days) => `${formatCount(days)} 天后修复`,
      accepted: (days) => `${formatCount(days)} 天后接受`,
    },
    closedBy: (closed, who) => `${closed}，经 ${who} 确认`,
    due: (day) => `期限 ${day}`,
    overdue: (days) => `【已逾期】${formatCount(days)} 天`,
    owner: (name) => `负责人 ${name}`,
    retestedBy: (run) => `复测运行 ${run}`,
  },
};
