using System.Collections.Frozen;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Investigation;

/// <summary>Finds an action of Jarvis inside a guest, shortly before one of the guest's services failed.</summary>
internal static class RecentActionRule
{
    private const string UpdateStep =
        "Read the service's log in the guest. To undo the update, roll back to the snapshot from before it.";
    private const string RestoreStep = "Read the service's log in the guest, and check the restored configuration.";
    private const string ChangeStep = "Review its diff and output on the guest's Changes tab, and correct or undo it.";

    /// <summary>Measured from the start of the action. An update with a reboot and its checks takes a while.</summary>
    private static readonly TimeSpan MaxDelay = TimeSpan.FromHours(1);

    /// <summary>The tools that can break a service while the guest keeps running.</summary>
    private static readonly FrozenDictionary<string, (string Name, string NextStep)> Actions = new Dictionary<
        string,
        (string Name, string NextStep)
    >
    {
        ["safe_update_guest"] = ("the package update", UpdateStep),
        ["rollback_snapshot"] = ("the rollback", RestoreStep),
        ["restore_backup"] = ("the restore", RestoreStep),
        ["change_guest"] = ("the change of files or software", ChangeStep),
        ["undo_guest_change"] = ("the undo of a change", ChangeStep),
        ["execute_in_guest"] = ("the shell command", "Review the command in the audit log, and undo its effect."),
    }.ToFrozenDictionary(StringComparer.Ordinal);

    public static RuleMatch? Match(FaultCase fault)
    {
        if (fault is not { Symptom: Symptom.ServiceDown, Guest: { } guest })
        {
            return null;
        }

        var action = fault
            .Facts.Actions.Where(a => Actions.ContainsKey(a.Tool) && a.At <= fault.At && fault.At - a.At <= MaxDelay)
            .Where(a => a.RolledBackAt is null || a.RolledBackAt >= fault.At)
            .MaxBy(a => a.At);
        if (action is null)
        {
            return null;
        }

        var (name, nextStep) = Actions[action.Tool];
        return new(
            Causes.RecentChange,
            $"The likely cause is {name} that Jarvis ran on {guest} shortly before.",
            nextStep,
            [new("actions of Jarvis", ToolTitles.Describe(action.Tool), action.At)]
        );
    }
}
