// Formats a notice for each kind of webhook. User text is escaped, so it triggers no mentions and
// creates no links.

import type { Notice, WebhookFormat } from "../../core/records/notice.ts";
import { concat, joinDetails, joinWith } from "../../text/layout.ts";
import { listNames } from "../../text/lists.ts";
import { type Language, messageText, say, type Text } from "../../text/say.ts";
import type { Block } from "../document/model.ts";
import { inlineText } from "../document/text.ts";
import { NO_VALUE } from "../format.ts";
import { plainText } from "../html/escape.ts";
import { openWithFindings } from "../opening/one-run.ts";
import { layOutOpening } from "../opening/opening.ts";
import { OUTCOME_TEXT } from "../terms.ts";

/** The request's body, as JSON. */
export function webhookBody(notice: Notice, format: WebhookFormat, language: Language): string {
  const text = plainText(messageText(sentence(notice, language), language));
  return JSON.stringify(BODIES[format](text, notice));
}

const BODIES: Readonly<Record<WebhookFormat, (text: string, notice: Notice) => object>> = {
  json: (text, notice) => ({ firedrill: "notice/v1", ...notice, text }),
  // https://api.slack.com/reference/surfaces/formatting#escaping; Mattermost and Rocket.Chat take
  // the same. These two also notify on a plain @name, which a zero-width space prevents.
  slack: (text) => ({
    text: text
      .replaceAll("&", "&amp;")
      .replaceAll("<", "&lt;")
      .replaceAll(">", "&gt;")
      .replace(/(?<![a-z0-9])@/gi, "@\u200b"),
  }),
  // An adaptive card for Teams workflows. Its texts are Markdown.
  teams: (text) => ({
    type: "message",
    attachments: [
      {
        contentType: "application/vnd.microsoft.card.adaptive",
        content: {
          type: "AdaptiveCard",
          version: "1.4",
          body: text.split("\n").map((line) => ({
            type: "TextBlock",
            wrap: true,
            text: line.replace(/[\\`*_[\]<>#]/g, "\\$&"),
          })),
        },
      },
    ],
  }),
};

function sentence(notice: Notice, language: Language): Text {
  const { title, target, operator, host, run } = notice;
  switch (notice.event) {
    case "run.started":
      return say`Drill on ${target}: "${title}" begins, run by ${operator}. To stop and undo the drill, run this on ${host}: firedrill stop ${run}`;
    case "step.started":
      return say`Drill on ${target}: ${notice.victims.length === 0 ? notice.step : say`${notice.step} (${listNames(notice.victims)})`}`;
    case "run.finished": {
      const over = say`Drill on ${target}: "${title}" is over: ${OUTCOME_TEXT[notice.outcome]}.`;
      const opening = openWithFindings(notice, notice.findings ?? [], notice.reason ?? "");
      const ended = joinWith([over, ...layOutOpening(opening, language).flatMap(chatLines)], "\n");
      return notice.leftBroken
        ? concat`${ended}\n${say`The cluster is still broken. On ${host}, run: firedrill recover`}`
        : ended;
    }
  }
}

/** A chat has no columns, so each row of the table is a line. */
function chatLines(block: Block | false): readonly Text[] {
  if (block === false) return [];
  if (block.type === "banner") return [block.sentence];
  if (block.type === "list") return block.items.map(inlineText);
  if (block.type === "action") return [block.text, ...block.lines];
  if (block.type !== "table") return [];
  return block.rows.map((row) => {
    const [subject, measured, limit = NO_VALUE, result] = row.map(inlineText);
    return joinDetails([result, subject, measured, limit !== NO_VALUE && say`limit ${limit}`]);
  });
}
