// Package large has what it takes to measure an old, large community: Grow fills one with members and history, and a Postgres
// counts what each statement costs. The commands "bench crowd" and "bench sizes" use it, and so does TestOperationGrowth.
package large
