using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Shows settings with the labels of Proxmox's dialogs.</summary>
internal static class SettingPlanText
{
    /// <summary>The warning of a step whose pruning cannot be predicted yet. The predicted ones have its key.</summary>
    public static PlanWarning Prunes { get; } =
        PlanWarning.DataLoss("The backup job deletes older backups as its retention specifies.") with
        {
            Key = "retention",
        };

    /// <summary>Whether the call restores a backup job, or sets a retention that backup jobs can inherit.</summary>
    public static bool MayPrune(SettingCall call) =>
        (call.Method, call.Kind) switch
        {
            (SettingObject.Post, "backup-job") => true,
            (SettingObject.Put, "storage") => call.Values.Find("prune-backups") is not (null or "" or "keep-all=1"),
            _ => false,
        };

    /// <summary>Returns a row for each changed setting that the table lists, in the table's order.</summary>
    public static List<Change> ListChanges(SettingEdit edit)
    {
        var row = edit.Call.Object;
        var changed = edit.ChangedKeys.ToList();
        // A position alone does not tell which rule is edited.
        var shown = row.Kind is "rule" ? changed.Union(edit.Before?.Keys.AsEnumerable() ?? []) : changed;
        return
        [
            .. from parameter in row.Parameters
            from key in shown
            where row.FindParameter(key) == parameter
            let before = Format(parameter, edit.Before, key, edit.NameGuest)
            let after = Format(parameter, edit.After, key, edit.NameGuest)
            let isPair = edit.After is not null && changed.Contains(key)
            select new Change(GetLabel(parameter, key), isPair ? before : null, isPair ? after : before)
            {
                IsUntrusted = parameter.Format is ParameterFormat.Text or ParameterFormat.Keys,
            },
        ];
    }

    /// <summary>Returns the rows of a call whose object cannot be read yet.</summary>
    public static List<Change> ListValues(SettingCall call) =>
        [
            .. from key in call.Values.Keys
            let parameter = call.Object.FindParameter(key)!
            where parameter is not { Use: ParameterUse.Edit, Format: ParameterFormat.Switch }
            select new Change(
                GetLabel(parameter, key),
                null,
                Format(parameter, call.Values, key, vmid => $"guest {vmid}") ?? "default"
            ),
        ];

    /// <summary>Returns the warnings that follow from the call alone.</summary>
    public static IEnumerable<PlanWarning> ListWarnings(SettingCall call) =>
        (call.Method, call.Kind) switch
        {
            (SettingObject.Delete, "replication-job") =>
            [
                PlanWarning.DataLoss(
                    "Proxmox deletes the replica on the target node. A new job copies all disks again."
                ),
            ],
            (SettingObject.Delete, "backup-job") => [PlanWarning.Note("The existing backups stay.")],
            (SettingObject.Delete, "pool") =>
            [
                "Proxmox deletes the pool's permissions, and an undo does not restore them.",
            ],
            (SettingObject.Delete, "storage") =>
            [
                PlanWarning.Note("Only the definition is removed. The data on the storage stays."),
                "Proxmox deletes the storage's permissions and pool memberships, and an undo does not restore them.",
            ],
            _ => call
                .Values.Keys.Where(key => call.Values.Find(key) is not ("" or "0" or "keep-all=1"))
                .Select(key => call.Object.FindParameter(key)!.Warning)
                .OfType<PlanWarning>()
                .Distinct(),
        };

    private static string GetLabel(SettingParameter parameter, string key) =>
        key == parameter.Name ? parameter.Label : $"{parameter.Label} ({key})";

    private static string? Format(
        SettingParameter parameter,
        RequestParameters? values,
        string key,
        Func<int, string> nameGuest
    )
    {
        var value = values?.Find(key) is { Length: > 0 } text ? text : null;
        value ??= values is null ? null : parameter.Default;
        return (parameter.Format, value) switch
        {
            (_, null) => null,
            (ParameterFormat.Switch, _) => value is "0" ? "no" : "yes",
            (ParameterFormat.Secret, _) => value is SettingParameter.AskUser ? "typed at the approval" : "set",
            (ParameterFormat.List, _) => value.Replace(",", ", ", StringComparison.Ordinal),
            (ParameterFormat.Many, _) => string.Join("; ", values![key]),
            (ParameterFormat.Vmids, _) => string.Join(
                ", ",
                value.Split(',').Select(vmid => nameGuest(int.Parse(vmid, CultureInfo.InvariantCulture)))
            ),
            _ => SecretRedactor.Default.RedactNotes(value),
        };
    }
}
