namespace Jarvis.Server.Platform.Formatting;

/// <summary>Formats a tool's name for users.</summary>
internal static class ToolTitles
{
    /// <summary>Returns "Stop VM" for <c>stop_vm</c>.</summary>
    public static string Format(string tool)
    {
        var words = tool.Split('_').Select(word => word is "vm" or "ssh" or "pbs" ? word.ToUpperInvariant() : word);
        var title = string.Join(' ', words);
        return title.Length == 0 ? title : char.ToUpperInvariant(title[0]) + title[1..];
    }
}
