/** Parses a Kubernetes quantity such as "16393244Ki", "250m" or "129e6". */
export function parseQuantity(text: string): number | null {
  const [, number, binary, decimal = " "] =
    /^(\d+(?:\.\d+)?(?:[eE][+-]?\d+)?)(?:([KMGTPE])i|([numkMGTPE]))?$/.exec(text) ?? [];
  if (number === undefined) return null;
  return (
    Number(number) *
    (binary === undefined
      ? 1000 ** ("num kMGTPE".indexOf(decimal) - 3)
      : 1024 ** " KMGTPE".indexOf(binary))
  );
}
