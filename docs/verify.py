"""Checks a run's folder without Firedrill, with Python's standard library alone: python3 verify.py FOLDER

Every line of events.jsonl follows from the one before it, the last one seals the rest, and every file has the digest in SHA256SUMS.
It prints the journal's head and ends with 1 at the first thing that does not hold. It looks at no signature: see verify.md.
"""
import hashlib
import json
import pathlib
import sys


def journal(path):
    head, seal, number = "0" * 64, None, 0
    for number, line in enumerate(open(path, "rb"), 1):
        if number == 1 and line.endswith(b"\r\n"):
            print("could not check: the line endings were changed to CRLF; use git clone -c core.autocrlf=false", file=sys.stderr)
            sys.exit(3)
        if not line.endswith(b"\n"):
            sys.exit(f"events.jsonl line {number} is truncated")
        try:
            event = json.loads(line)
            prev, seq, kind, data = event["prev"], event["seq"], event["type"], event["data"]
        except (ValueError, KeyError, TypeError):
            sys.exit(f"events.jsonl line {number} is not an event")
        if prev != head or seq != number - 1:
            sys.exit(f"events.jsonl line {number} does not follow from line {number - 1}: edited, removed, reordered, or of another run")
        if seal is not None and kind != "recover.started":
            sys.exit(f"events.jsonl line {number} comes after the seal")
        if (kind == "run.started") != (number == 1):
            sys.exit(f"events.jsonl line {number}: a run starts in line 1 and nowhere else")
        seal = data["events"] if kind == "run.sealed" else None
        if seal not in (None, number - 1):
            sys.exit(f"events.jsonl line {number}: the seal counts {seal} lines, and there are {number - 1} before it")
        head = hashlib.sha256(line[:-1]).hexdigest()
    if seal is None:
        sys.exit(f"events.jsonl ends at line {number} without a seal: truncated, or the run was killed")
    return number, head


def files(folder):
    for number, line in enumerate((folder / "SHA256SUMS").read_text(encoding="utf-8").splitlines(), 1):
        digest, name = line[:64], line[66:]
        if hashlib.sha256((folder / name).read_bytes()).hexdigest() != digest:
            sys.exit(f"{name}: its SHA-256 is not that in SHA256SUMS line {number}")
    return number


if __name__ == "__main__":
    folder = pathlib.Path(sys.argv[1])
    lines, head = journal(folder / "events.jsonl")
    print(f"{lines} lines, sealed, head {head}; {files(folder)} files have their digests")
