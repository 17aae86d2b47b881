using System.Text.RegularExpressions;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>The command blocks of docs/guide/privileges.md. Each follows a comment such as <c>commands: manage 8 9</c>.</summary>
internal static partial class DocumentedCommands
{
    public static string ReadPage()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "Jarvis.slnx")))
        {
            folder = folder.Parent!;
        }

        return File.ReadAllText(Path.Combine(folder.FullName, "docs", "guide", "privileges.md"));
    }

    /// <summary>Returns the one block that has all of these labels.</summary>
    public static string Get(params string[] labels) =>
        Assert
            .Single(Block().Matches(ReadPage()), block => !labels.Except(block.Groups["labels"].Value.Split(' ')).Any())
            .Groups["commands"]
            .Value;

    [GeneratedRegex(@"<!-- commands: (?<labels>[\w ]+) -->\n```sh\n(?<commands>[^`]+)\n```")]
    private static partial Regex Block();
}
