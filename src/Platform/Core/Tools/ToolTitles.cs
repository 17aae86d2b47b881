using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>Formats a tool's name for users.</summary>
internal static class ToolTitles
{
    private const string ReadPrefix = "get_";

    /// <summary>Returns the title of an action for messages.</summary>
    public static string Describe(string tool) => ToolFacts.Get(tool).Title ?? Format(tool);

    /// <summary>Returns the title for a choice, where a read is named after its result: "Weekly report".</summary>
    public static string DescribeAsChoice(string tool) =>
        ToolFacts.Get(tool).Title
        ?? Format(tool.StartsWith(ReadPrefix, StringComparison.Ordinal) ? tool[ReadPrefix.Length..] : tool);

    /// <summary>A call without a plan of its own, such as a refused one, has the tool's name and description as its summary.</summary>
    public static ShownPlan? ReplaceToolName(ShownPlan? plan) =>
        plan is { HasOwnSummary: false }
            ? plan with
            {
                Summary = $"{Describe(plan.Tool)}.",
                HasOwnSummary = true,
            }
            : plan;

    /// <summary>Returns “Restart crashed VM”, with the quotation marks, for the runbook <c>restart-crashed-vm</c>.</summary>
    public static string QuoteRunbook(string? name) => $"“{Format((name ?? "").Replace('-', '_'))}”";

    /// <summary>Returns "Stop VM" for <c>stop_vm</c>.</summary>
    public static string Format(string tool)
    {
        var words = tool.Split('_').Select(FormatWord);
        return DisplayFormat.Capitalize(string.Join(' ', words));
    }

    private static string FormatWord(string word) =>
        word switch
        {
            "vm" or "ssh" or "pbs" or "ups" or "zfs" or "ha" or "nvr" or "url" or "iso" => word.ToUpperInvariant(),
            "vms" => "VMs",
            "ceph" => "Ceph",
            _ => word,
        };
}
