using System.Collections.Frozen;

namespace Jarvis.Server.Platform.Formatting;

/// <summary>Formats a tool's name for users.</summary>
internal static class ToolTitles
{
    /// <summary>Titles for the tools whose name is unclear or misleading.</summary>
    public static FrozenDictionary<string, string> Replacements { get; } =
        new Dictionary<string, string>
        {
            ["call_home_service"] = "Control a smart home device",
            ["eject_iso"] = "Eject ISO",
            ["execute_command"] = "Run a shell command",
            ["execute_in_guest"] = "Run a shell command",
            ["execute_ssh"] = "Run a read-only command",
            ["forget"] = "Delete or restore a memory",
            ["insert_iso"] = "Insert ISO",
            ["inspect_guest"] = "Run a read-only command",
            ["notify"] = "Send a notification",
            ["remember"] = "Save a memory",
            ["update_disk"] = "Change disk options",
            ["update_guest"] = "Change settings",
        }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>Returns the title of an action for messages.</summary>
    public static string Describe(string tool) => Replacements.GetValueOrDefault(tool) ?? Format(tool);

    /// <summary>Returns "Stop VM" for <c>stop_vm</c>.</summary>
    public static string Format(string tool)
    {
        var words = tool.Split('_').Select(FormatWord);
        var title = string.Join(' ', words);
        return title.Length == 0 ? title : char.ToUpperInvariant(title[0]) + title[1..];
    }

    private static string FormatWord(string word) =>
        word switch
        {
            "vm" or "ssh" or "pbs" or "zfs" or "ha" or "nvr" or "url" or "iso" => word.ToUpperInvariant(),
            "vms" => "VMs",
            "ceph" => "Ceph",
            _ => word,
        };
}
