using System.Text.RegularExpressions;
using Jarvis.Server.Cli;

namespace Jarvis.Architecture;

/// <summary>Checks that the links, paths, flags and commands in the docs exist.</summary>
public sealed partial class DocumentTests
{
    private static readonly string[] Scripts = ["run.sh", "test.sh", "bench/run.sh"];

    private static IReadOnlyList<string> Documents =>
        [
            .. Directory
                .EnumerateFiles(Repository.Root, "*.md")
                .Select(Repository.RelativePath)
                .Order(StringComparer.Ordinal),
            .. Repository.Files("docs", ".md"),
        ];

    [Fact]
    public void Every_link_has_a_target() =>
        Expect.None(
            from document in Documents
            from Match link in Link.Matches(Repository.Text(document))
            let target = link.Groups["target"].Value
            where
                !target.Contains("://", StringComparison.Ordinal)
                && !target.StartsWith("mailto:", StringComparison.Ordinal)
            where !LinkExists(document, target)
            select $"{document}: {target}"
        );

    [Fact]
    public void Every_path_in_backticks_exists() =>
        Expect.None(
            from document in Documents
            where document != "CHANGELOG.md"
            from Match path in PathInBackticks.Matches(Repository.Text(document))
            let target = path.Groups["path"].Value
            where !Path.Exists(Repository.FullPath(target))
            select $"{document}: {target}"
        );

    [Fact]
    public void Documented_script_flags_exist() =>
        Expect.None(
            from document in Documents
            from command in Commands(Repository.Text(document))
            from Match flag in Flag.Matches(command.Arguments)
            where !GetFlags(command.Script).Contains(flag.Value)
            select $"{document}: {command.Script} has no {flag.Value}"
        );

    [Fact]
    public void Every_run_script_flag_is_in_the_command_reference()
    {
        var guide = Repository.Text("docs/commands.md");
        Assert.All(GetFlags("run.sh"), flag => Assert.Contains($"`{flag}", guide, StringComparison.Ordinal));
    }

    [Fact]
    public void Every_documented_command_line_is_valid() =>
        Expect.None(
            from document in Documents
            from Match command in JarvisLine.Matches(Repository.Text(document))
            let words = command
                .Groups["words"]
                .Value.Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .TakeWhile(w => w != "#")
                .ToArray()
            let verb = CliCommands.All.FirstOrDefault(v =>
                words.Take(v.Name.Split(' ').Length).SequenceEqual(v.Name.Split(' '))
            )
            let error = words is ["--help"] ? null
            : verb is null ? "no such command"
            : CommandLine
                .Parse(verb, words[verb.Name.Split(' ').Length..], new(() => null, TextWriter.Null, TextWriter.Null))
                .Error
            where error is not null
            select $"{document}: {command.Value}: {error}"
        );

    [Fact]
    public void Every_command_is_in_the_command_reference()
    {
        var guide = Repository.Text("docs/commands.md");
        Assert.All(CliCommands.All.Where(v => v.Name != "serve"), commandDefinition =>
            Assert.Contains($"./jarvis {commandDefinition.Name}", guide, StringComparison.Ordinal)
        );
        Assert.Contains("jarvis serve --listen", guide, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_decision_is_listed_in_the_architecture()
    {
        var page = Repository.Text("ARCHITECTURE.md");
        Assert.All(Repository.Files("docs/decisions", ".md"), decision =>
            Assert.Contains($"({decision})", page, StringComparison.Ordinal)
        );
    }

    private static bool LinkExists(string document, string target)
    {
        var parts = target.Split('#', 2);
        var file =
            parts[0].Length == 0
                ? Repository.FullPath(document)
                : Path.Combine(Path.GetDirectoryName(Repository.FullPath(document))!, parts[0]);
        return Path.Exists(file) && (parts.Length == 1 || Anchors(file).Contains(parts[1]));
    }

    private static IEnumerable<string> Anchors(string file) =>
        from line in File.ReadLines(file)
        where line.StartsWith('#')
        select NotInAnchor.Replace(line.TrimStart('#').Trim().ToLowerInvariant(), "").Replace(' ', '-');

    private static IEnumerable<(string Script, string Arguments)> Commands(string text) =>
        from line in text.Replace("\\\n", " ", StringComparison.Ordinal).Split('\n')
        from Match command in Command.Matches(line)
        select (command.Groups["script"].Value, command.Groups["arguments"].Value);

    private static HashSet<string> GetFlags(string script) =>
        [
            .. from line in Repository.Lines(script)
            where CaseLabel.IsMatch(line)
            from Match flag in Flag.Matches(line[..line.IndexOf(')', StringComparison.Ordinal)])
            select flag.Value,
        ];

    [Fact]
    public void The_scripts_declare_flags() =>
        Assert.All(Scripts, script => Assert.Contains("--help", GetFlags(script)));

    [GeneratedRegex(@"\]\((?<target>[^)\s]+)\)")]
    private static partial Regex Link { get; }

    [GeneratedRegex(@"`(?<path>(src|tests|docs|web|bench|eng)/[A-Za-z0-9_./-]*[A-Za-z0-9_/])`")]
    private static partial Regex PathInBackticks { get; }

    [GeneratedRegex(@"(?<![\w/])(\./)?(?<script>(bench/)?run\.sh|test\.sh)(?<arguments>( +[^ `|]+)*)")]
    private static partial Regex Command { get; }

    [GeneratedRegex(@"^(\./|ExecStart=/opt/jarvis/)jarvis (?<words>.+)$", RegexOptions.Multiline)]
    private static partial Regex JarvisLine { get; }

    [GeneratedRegex("--[a-z][a-z-]*")]
    private static partial Regex Flag { get; }

    [GeneratedRegex(@"^\s+(-\w \| )?--[a-z][^ ]*( \| -{1,2}[\w-]+)*\)")]
    private static partial Regex CaseLabel { get; }

    [GeneratedRegex(@"[^\w\- ]")]
    private static partial Regex NotInAnchor { get; }
}
