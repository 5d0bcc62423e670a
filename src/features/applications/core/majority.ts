/** Whether losing `lost` pods leaves some, but fewer than half. */
export function isBareMajority(lost: number, all: number): boolean {
  return lost > all / 2 && lost < all;
}
