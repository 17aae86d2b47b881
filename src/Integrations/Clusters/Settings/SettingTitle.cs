using System.Collections.Frozen;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Says what a call does, in the words of Proxmox's dialogs. It quotes only validated names.</summary>
internal static class SettingTitle
{
    private const int MaxNames = 3;
    private const int MaxNameLength = 64;

    private static readonly FrozenDictionary<string, string> StorageTypes = new Dictionary<string, string>
    {
        ["dir"] = "directory",
        ["cifs"] = "SMB/CIFS",
        ["pbs"] = "Proxmox Backup Server",
        ["lvmthin"] = "LVM-thin",
        ["zfspool"] = "ZFS",
        ["iscsi"] = "iSCSI",
    }.ToFrozenDictionary();

    /// <summary>Returns a phrase in the imperative, such as "add the NFS storage nas on all nodes".</summary>
    public static string Describe(SettingCall call, Func<int, string> nameGuest)
    {
        var title = Name(call, nameGuest);
        var members = DisplayFormat.List([.. call.Vmids.Select(nameGuest), .. ListNames(call, "storage")], MaxNames);
        var only = call.Values.Count == 1 ? call.Values.GetAt(0).Key : null;
        return (call.Method, call.Kind, only, only is null ? null : call.Values.Find(only)) switch
        {
            (SettingObject.Post, "pool" or "group", _, _) => $"create {title}",
            (SettingObject.Post, _, _, _) => $"add {Fill(call.Object.TitleWhenAdded, call, nameGuest)}",
            (SettingObject.Delete, _, _, _) => $"remove {title}",
            (_, "pool", _, _) when call.Vmids.Count + call.ListItems("storage").Length > 0 => call.Values.Find(
                SettingCall.DeleteKey
            )
                is "1"
                ? $"remove {members} from {title}"
                : $"add {members} to {title}",
            (_, "rule", "moveto", _) => $"move {title}",
            (_, "storage", "disable", var value) => $"{(value is "1" ? "disable" : "enable")} {title}",
            (_, "rule", "enable", var value) => $"{(value is "1" ? "enable" : "disable")} {title}",
            (_, "firewall-options", "enable", var value) =>
                $"turn {(value is "1" ? "on" : "off")} the firewall of {nameGuest(call.Vmid!.Value)}",
            _ => $"change {title}",
        };
    }

    /// <summary>Names the object, such as "the storage nas".</summary>
    public static string Name(SettingCall call, Func<int, string> nameGuest) =>
        Fill(call.Object.Title, call, nameGuest);

    private static string Fill(string template, SettingCall call, Func<int, string> nameGuest) =>
        TextTemplate.Fill(template, name => name switch
            {
                "id" => call.Id ?? "0",
                "guest" => call.Vmid is { } vmid ? nameGuest(vmid) : "a guest",
                "labels" => DescribeSettings(call),
                "storage_type" => call.Values.Find("type") is { } type
                    ? StorageTypes.GetValueOrDefault(type) ?? type.ToUpperInvariant()
                    : "new",
                "nodes" => ListNames(call, "nodes") is [_, ..] nodes
                    ? DisplayFormat.List(nodes, MaxNames)
                    : "all nodes",
                _ => call.Path[name],
            })!;

    private static string DescribeSettings(SettingCall call) =>
        call.Values.Count == 1 ? $"option “{call.Object.FindParameter(call.Values.GetAt(0).Key)!.Label}”" : "options";

    private static string[] ListNames(SettingCall call, string parameter) =>
        [.. call.ListItems(parameter).Select(name => PlainText.Shown(name, MaxNameLength))];
}
