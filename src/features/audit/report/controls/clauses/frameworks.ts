// Paraphrased clauses about recovery testing, with the evidence relevant to each. docs/verify.md
// lists the source texts.
import { type Message, say } from "../../../../../text/say.ts";
import type { EvidenceId } from "./evidence.ts";

export interface Clause {
  readonly id: string;
  readonly about: Message;
  readonly evidence: readonly EvidenceId[];
  /** The part that Firedrill's records cannot show. */
  readonly elsewhere: Message;
  /**
   * The clause requires tests at intervals or after changes, so overdue and outdated results count
   * as gaps.
   */
  readonly isPeriodic?: true;
}

export interface Framework {
  /** For --framework; DORA's two texts share one. */
  readonly id: string;
  readonly title: Message;
  readonly clauses: readonly Clause[];
}

function clause(
  id: string,
  about: Message,
  evidence: readonly EvidenceId[],
  elsewhere: Message,
): Clause {
  return { id, about, evidence, elsewhere };
}

function periodic(...parts: Parameters<typeof clause>): Clause {
  return { ...clause(...parts), isPeriodic: true };
}

const OTHER_BACKUPS = say`Backups that no drill used, and where backups are kept`;
const IMPACT_ANALYSIS = say`The business impact analysis and the risk assessment`;
const PROVIDERS = say`Whether a dependency is run by a provider; the provider's own tests; provider insolvency`;
const CAPACITY = say`Capacity at peak load; spare sites and staff`;

const DORA = [
  clause(
    "11(4)",
    say`Test continuity plans, notably for outsourced functions`,
    ["fault", "dependency", "providers"],
    PROVIDERS,
  ),
  periodic(
    "11(6)",
    say`Test plans yearly and after substantive changes, including switchovers`,
    ["fault", "redundancy", "restore", "recoveryPlan"],
    say`Cyber-attacks, crisis communication, and systems outside these clusters`,
  ),
  clause(
    "11(8)",
    say`Keep records of what was done during a disruption`,
    ["journal"],
    say`Records of real incidents`,
  ),
  clause(
    "12(2)",
    say`Test backup and restore procedures periodically`,
    ["backup", "restore"],
    OTHER_BACKUPS,
  ),
  clause(
    "12(3)",
    say`Restore on systems segregated from the source`,
    [],
    say`Whether the machine that restored a backup was segregated`,
  ),
  clause("12(4)", say`Keep redundant capacity`, ["redundancy", "machine"], CAPACITY),
  clause(
    "12(6)",
    say`Set recovery time and recovery point objectives for each function`,
    ["rto", "rpo"],
    say`Whether the limits match what the business needs`,
  ),
  clause(
    "12(7)",
    say`Check data integrity when recovering`,
    ["restoredData"],
    say`Reconciliation with other systems`,
  ),
];

const DORA_STANDARDS = [
  clause("25(1)", say`Base tests on business impact and risk`, ["risk"], IMPACT_ANALYSIS),
  clause(
    "25(2)(a)",
    say`Test severe but plausible scenarios`,
    ["scenario", "fault"],
    say`Whether the scenarios are severe enough`,
  ),
  clause(
    "25(2)(b)",
    say`Include the services of ICT providers`,
    ["dependency", "providers"],
    PROVIDERS,
  ),
  clause(
    "25(2)(c)",
    say`Switch to redundant capacity and backups, then return to normal`,
    ["redundancy", "restore", "normal"],
    say`Failover to another site (unless a drill covered two sites), and whether the service stayed switched over for long enough`,
  ),
  clause(
    "25(2)(d)",
    say`Challenge the plans' assumptions`,
    ["assumptions"],
    say`Governance and crisis communication`,
  ),
  clause(
    "25(2)(e)",
    say`Check that staff, providers and systems can respond`,
    ["participants", "alarm", "rto"],
    say`How well people and providers responded`,
  ),
  clause(
    "25(5)",
    say`Document results; analyse, address and report deficiencies`,
    ["journal", "review", "assigned", "fixed", "reported"],
    say`Whether the management body received the report`,
  ),
  clause(
    "26(1)",
    say`Document recovery plans designed for the recovery objectives`,
    ["recoveryPlan", "rto", "rpo"],
    say`The recovery plan itself, and how it was revised`,
  ),
  clause(
    "26(2)(a)",
    say`Plan for cyber-attacks and switchovers`,
    ["redundancy", "restore"],
    say`Cyber-attacks`,
  ),
  clause(
    "26(2)(b)",
    say`Plan for a degraded function or a failed provider`,
    ["overload", "dependency", "providers"],
    PROVIDERS,
  ),
  clause(
    "26(2)(c)",
    say`Plan for the loss of premises or data centres`,
    ["site", "machine"],
    say`Loss of offices, and whether the machines taken down in a drill made up a whole site`,
  ),
  clause(
    "26(2)(d)",
    say`Plan for major failures of ICT assets or communications`,
    ["component", "network", "data"],
    say`Systems outside these clusters`,
  ),
  clause(
    "26(2)(e)",
    say`Plan for unavailable staff`,
    ["absent"],
    say`Whether the staff listed as absent really stayed out of the exercise`,
  ),
  clause(
    "26(2)(f)–(h)",
    say`Plan for natural disasters, pandemics, physical and insider attacks, and unrest`,
    [],
    say`The whole clause: no drill covers these scenarios`,
  ),
  clause(
    "26(2)(i)",
    say`Plan for widespread power outages`,
    ["power"],
    say`Power supplies and generators`,
  ),
];

const NIS2 = [
  clause(
    "4.1.1–4.1.3",
    say`Keep a recovery plan based on risk and business impact`,
    ["recoveryPlan", "risk", "rto"],
    IMPACT_ANALYSIS,
  ),
  periodic(
    "4.1.4",
    say`Test the plans at intervals and after significant incidents or changes, and apply the lessons learned`,
    ["fault", "review", "fixed", "recoveryPlan"],
    say`The recovery plan itself, and how it was revised`,
  ),
  clause("4.2.3", say`Check the integrity of backups regularly`, ["backup"], OTHER_BACKUPS),
  clause("4.2.4", say`Keep redundant capacity`, ["redundancy", "machine", "absent"], CAPACITY),
  periodic(
    "4.2.6",
    say`Test recovery from backups and redundancy, document it, and correct what fails`,
    ["restore", "redundancy", "participants", "journal", "assigned"],
    say`Whether people can recover without Firedrill`,
  ),
  clause(
    "4.3.4",
    say`Test the crisis management plan`,
    [],
    say`Governance and crisis communication`,
  ),
];

export const FRAMEWORKS: readonly Framework[] = [
  { id: "dora", title: say`DORA: Regulation (EU) 2022/2554`, clauses: DORA },
  { id: "dora", title: say`DORA: Delegated Regulation (EU) 2024/1774`, clauses: DORA_STANDARDS },
  { id: "nis2", title: say`NIS2: Implementing Regulation (EU) 2024/2690, annex`, clauses: NIS2 },
  {
    id: "soc2",
    title: say`SOC 2: Trust Services Criteria`,
    clauses: [
      periodic(
        "A1.3",
        say`Test recovery procedures and backups against likely threats, and with key staff absent`,
        ["fault", "risk", "absent", "backup", "restoredData", "fixed", "recoveryPlan"],
        say`Systems outside these clusters`,
      ),
    ],
  },
  {
    id: "iso22301",
    title: say`ISO 22301:2019 (from secondary sources)`,
    clauses: [
      periodic(
        "8.5",
        say`Run an exercise programme with scenarios, reports and improvements`,
        ["scenario", "fault", "participants", "rto", "review", "assigned"],
        say`Exercises held without Firedrill, and the programme as a whole`,
      ),
    ],
  },
];
