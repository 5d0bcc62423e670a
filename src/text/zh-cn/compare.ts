import { formatCount } from "../../text/count.ts";
import type { Messages } from "../messages.ts";

export const compare: Messages["compare"] = {
  first: "第一次",
  second: "第二次",
  outcomeChanged: (a, b) => `结果有变化：先是${a}，后是${b}。`,
  notComparable: (why) => `不可比较：${why}。`,
  objectives: "目标",
  nothingElse: "在两次运行的记录中，其他内容没有差别。",
  differs: "其他差别",
  caveat: "每次运行只是一次测量：超出分辨率的差别仍可能出于偶然。",
  kind: {
    playbook: "演练手册",
    parameter: "参数",
    plan: "计划",
    probe: "探针",
    version: "版本",
    constant: "常量",
    tool: "工具",
    rule: "规则",
  },
  noAttemptIn: (a, b) => `${a} 和 ${b} 都没有尝试。`,
  noAttempt: "没有尝试",
  attempts: (count, outcomes) => `${formatCount(count)} 次尝试：${outcomes}`,
  outcomeCount: (count, outcome) => `${outcome} ${count} 次`,
  unclosed: "未结束",
  range: (low, high, runs) => `${low} 至 ${high}（${runs} 次运行）`,
  missed: (values, missed) => `${values}；${missed} 次未达成`,

  trend: {
    title: (playbook, objective) => `${playbook}：${objective}`,
    none: "本文件夹中没有运行设有目标。",
    limit: (value) => `上限 ${value}`,
    changed: (what) => `与上一行不可比较：${what}有变化`,
    metrics: (file, playbooks) => `${file}：${formatCount(playbooks)} 份演练手册`,
  },
};
