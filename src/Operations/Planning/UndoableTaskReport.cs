using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Operations.Planning;

/// <summary>The result of a task, with the call that reverses it. <c>Undo</c> is null if no single call does.</summary>
public sealed record UndoableTaskReport(
    string? Upid,
    string Outcome,
    string ExitStatus,
    [Unit(UnitKind.Seconds)] double DurationSeconds,
    IReadOnlyList<string> LastLogLines,
    UndoCall? Undo
) : TaskReport(Upid, Outcome, ExitStatus, DurationSeconds, LastLogLines)
{
    internal static UndoableTaskReport From(TaskReport task, UndoCall? undo) =>
        new(task.Upid, task.Outcome, task.ExitStatus, task.DurationSeconds, task.LastLogLines, undo);
}
