using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>The origin of untrusted text that a turn has read.</summary>
/// <param name="Text">The description, escaped to a single line.</param>
/// <param name="Tool">The tool that returned the text. Null for another origin, such as a memory.</param>
/// <param name="Targets">The targets of the tool's call, without their names.</param>
public sealed partial record UntrustedSource(string Text, string? Tool, IReadOnlyList<NamedTarget> Targets)
{
    private const int MaxLength = 200;

    [GeneratedRegex(@"\A[a-z]+(?:_[a-z]+)+\z")]
    private static partial Regex ToolName { get; }

    /// <summary>Creates a source from a description or the name of a tool.</summary>
    internal static UntrustedSource FromText(string text)
    {
        var shown = PlainText.Shown(text, MaxLength);
        return new(shown, ToolName.IsMatch(shown) ? shown : null, []);
    }

    internal static UntrustedSource FromCall(PreparedToolCall call)
    {
        var tool = call.Tool.Name;
        var text = call.Targets.Count == 0 ? tool : $"{tool} of {call.TargetsText}";
        var targets =
            from touched in call.Targets
            let target = touched.State.Target
            let cluster = target.Cluster.Length == 0 ? null : target.Cluster
            select new NamedTarget(cluster, target.Kind, PlainText.Shown(target.Id, MaxLength), null);
        return new(PlainText.Shown(text, MaxLength), tool, [.. targets]);
    }

    /// <summary>Whether the other source is this one, or only the name of its tool.</summary>
    internal bool Covers(UntrustedSource other) => other.Text == Text || other.Text == Tool;
}
