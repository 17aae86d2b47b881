using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Server.Cli;
using Microsoft.Extensions.Configuration;

namespace Jarvis.Architecture;

/// <summary>Checks that the links, paths, commands, settings and labels in the docs exist.</summary>
public sealed partial class DocumentTests
{
    /// <summary>For the root files and the manual together, as <c>wc -w</c> counts them.</summary>
    private const int MaxWords = 68_000;

    private static readonly string[] Scripts = ["run.sh", "test.sh", "bench/run.sh"];

    /// <summary>The files that declare the second step of a menu path, by its first step.</summary>
    private static readonly Dictionary<string, string[]> Menus = new(StringComparer.Ordinal)
    {
        ["Settings"] = ["web/src/app/pages/settings/sections.ts", "web/src/app/pages/settings/sectionGroups.ts"],
        ["Automation"] = ["web/src/features/automation/tabs.ts"],
        ["Backups"] = ["web/src/features/backups/backupTabs.ts"],
        ["Updates"] = ["web/src/features/updates/tabs.ts"],
    };

    private static IReadOnlyList<string> Documents =>
        [
            .. Directory
                .EnumerateFiles(Repository.Root, "*.md")
                .Select(Repository.RelativePath)
                .Order(StringComparer.Ordinal),
            .. Repository.Files("docs", ".md"),
        ];

    private static IReadOnlyList<string> WebSources =>
        [
            .. from file in Repository.Files("web/src", ".ts", ".tsx")
            where !file.Contains(".test.", StringComparison.Ordinal)
            where !file.Contains(".gen.", StringComparison.Ordinal)
            select file,
        ];

    private static IReadOnlyList<string> ProductSources =>
        [
            // The first line of the inventory is a stored format, and keeps the former path of its page.
            .. Repository.CSharp("src").Where(file => !file.EndsWith("/DataInventory.cs", StringComparison.Ordinal)),
            .. WebSources,
            .. Repository.Files("src", ".tsv", ".yaml", ".sh", ".md"),
            .. Repository.Files("packaging", ""),
            .. Repository.Files("bench", ".cs", ".mjs"),
            .. Scripts,
            "web/index.html",
            "install.sh",
            "compose.yaml",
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
    public void Every_page_that_the_product_names_exists() =>
        Expect.None(
            from file in ProductSources
            from Match path in PagePath.Matches(Repository.Text(file))
            where !LinkExists("README.md", path.Value)
            select $"{file}: {path.Value}"
        );

    [Fact]
    public void Every_help_link_in_the_product_has_a_target() =>
        Expect.None(
            from file in ProductSources
            from Match url in ManualUrl.Matches(Repository.Text(file))
            let page = url.Groups["id"].Value.Replace("--", "/", StringComparison.Ordinal)
            where !LinkExists("README.md", $"docs/{page}.md{url.Groups["anchor"].Value}")
            select $"{file}: {url.Value}"
        );

    [Fact]
    public void Every_page_is_in_the_table_of_contents()
    {
        var contents = Repository.Text("docs/README.md");
        Expect.None(
            from page in Repository.Files("docs", ".md")
            where page != "docs/README.md" && !page.Contains("/decisions/", StringComparison.Ordinal)
            where !contents.Contains($"({page["docs/".Length..]})", StringComparison.Ordinal)
            select page
        );
    }

    [Fact]
    public void The_hand_written_manual_stays_within_its_word_budget()
    {
        var words = Documents
            .Where(document => document != "CHANGELOG.md" && !IsGenerated(document))
            .Sum(document => Whitespace.Split(Repository.Text(document).Trim()).Length);

        Assert.InRange(words, 1, MaxWords);
    }

    [Fact]
    public void The_reference_has_only_generated_pages() =>
        Expect.None(
            from page in Repository.Files("docs/reference", ".md")
            where !Repository.Text(page).Contains("by `make gen`. Do not edit.", StringComparison.Ordinal)
            select page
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
        var guide = Repository.Text("docs/reference/commands.md");
        Assert.All(GetFlags("run.sh"), flag => Assert.Contains($" {flag} ", guide, StringComparison.Ordinal));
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
            let verb = FindCommand(words)
            let error = words is ["--help"] ? null
            : verb is null ? "no such command"
            : CommandLine
                .Parse(verb, words[verb.Name.Split(' ').Length..], new(() => null, TextWriter.Null, TextWriter.Null))
                .Error
            where error is not null
            select $"{document}: {command.Value}: {error}"
        );

    [Fact]
    public void Every_command_in_a_sentence_exists_with_its_options() =>
        Expect.None(
            from document in Documents
            from Match mention in JarvisMention.Matches(Repository.Text(document))
            let words = mention.Groups["words"].Value.Split(' ')
            let command = FindCommand(words)
            where command is null || !HasOptions(command, mention.Value)
            select $"{document}: {mention.Value}"
        );

    [Fact]
    public void Every_decision_is_listed_in_the_architecture()
    {
        var page = Repository.Text("ARCHITECTURE.md");
        Assert.All(Repository.Files("docs/development/decisions", ".md"), decision =>
            Assert.Contains($"]({decision}", page, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Every_named_setting_exists()
    {
        var classes = SettingsClass.Discover(ServerAssemblies.All);
        var catalog = new SettingsCatalog(classes);
        Expect.None(
            from document in Documents
            from Match setting in SettingName.Matches(Repository.Text(document))
            let key = setting.Groups["key"].Value.Replace("__", ":", StringComparison.Ordinal)
            where catalog.Find(key) is null && !classes.Any(settings => settings.Section == key)
            select $"{document}: {key}"
        );
    }

    [Fact]
    public void Every_example_of_a_configuration_file_loads()
    {
        var examples = (
            from document in Documents
            from Match block in JsonBlock.Matches(Repository.Text(document))
            let json = block.Groups["json"].Value
            where StartsWithSection.IsMatch(json)
            select (Document: document, Json: json)
        ).ToList();

        Assert.NotEmpty(examples);
        Expect.None(
            from example in examples
            from problem in FindConfigurationProblems(example.Json)
            select $"{example.Document}: {problem}"
        );
    }

    [Fact]
    public void Every_label_in_bold_is_in_the_dashboard()
    {
        var source = Whitespace.Replace(string.Concat(WebSources.Select(Repository.Text)), " ");
        Expect.None(
            from path in FindMenuPaths()
            from label in path.Labels
            where !source.Contains(label.TrimEnd('…'), StringComparison.Ordinal)
            select $"{path.Document}: {label}"
        );
    }

    [Fact]
    public void Every_menu_path_leads_to_a_section_or_tab() =>
        Expect.None(
            from path in FindMenuPaths()
            where path.Labels.Length > 1 && Menus.ContainsKey(path.Labels[0])
            let declarations = string.Concat(Menus[path.Labels[0]].Select(Repository.Text))
            where !declarations.Contains($"title: '{path.Labels[1]}'", StringComparison.Ordinal)
            select $"{path.Document}: {string.Join(" → ", path.Labels)}"
        );

    private static bool IsGenerated(string document) =>
        document.StartsWith("docs/reference/", StringComparison.Ordinal)
        || document is "docs/development/performance.md" or "docs/development/simulator-faults.md";

    /// <summary>Returns the bold text for users, split at its arrows. Text that ends in punctuation is emphasis.</summary>
    private static IEnumerable<(string Document, string[] Labels)> FindMenuPaths() =>
        from document in Repository.Files("docs/guide", ".md").Concat(Repository.Files("docs/reference", ".md"))
        from Match bold in Bold.Matches(Repository.Text(document))
        let text = Whitespace.Replace(bold.Groups["text"].Value, " ")
        where !text.EndsWith('.') && !text.EndsWith(':')
        select (document, text.Split(" → "));

    private static List<string> FindConfigurationProblems(string json)
    {
        var folder = Directory.CreateTempSubdirectory("jarvis-example-");
        try
        {
            File.WriteAllText(Path.Combine(folder.FullName, "appsettings.json"), json);
            var loader = new ConfigurationLoader(folder.FullName, new Dictionary<string, string>());
            var loaded = loader.Load([], "Production");
            var configuration = new ConfigurationBuilder().AddInMemoryCollection(loaded.Values).Build();
            var validator = new SettingsValidator(configuration, ServerAssemblies.All);
            return
            [
                .. validator.GetErrors(),
                .. validator.FindUnknownSettings(loaded.Variables, loaded.Declared).Select(s => s.Message),
            ];
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static CommandDefinition? FindCommand(string[] words) =>
        CliCommands.All.FirstOrDefault(command =>
            words.Take(command.Name.Split(' ').Length).SequenceEqual(command.Name.Split(' '))
        );

    private static bool HasOptions(CommandDefinition command, string text)
    {
        var options = Flag.Matches(command.Help).Select(option => option.Value).ToList();
        return Flag.Matches(text).All(option => options.Contains(option.Value));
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

    [GeneratedRegex(@"^(\./|ExecStart=/opt/jarvis/|[^`\n]* -- )?jarvis (?<words>.+)$", RegexOptions.Multiline)]
    private static partial Regex JarvisLine { get; }

    [GeneratedRegex(@"`(\./)?jarvis (?<words>[a-z][^`\n]*)`")]
    private static partial Regex JarvisMention { get; }

    [GeneratedRegex(@"(?<![\w/])docs/[\w/-]+\.md(#[\w-]+)?")]
    private static partial Regex PagePath { get; }

    [GeneratedRegex(@"((?<![\w.])/manual/|DashboardLinks\.Manual\("")(?<id>[\w-]+)(""\)\})?(?<anchor>#[\w-]+)?")]
    private static partial Regex ManualUrl { get; }

    [GeneratedRegex(@"(`(?<key>[A-Z][a-z]\w*(:\w+)+)[`=])|(\bJarvis__(?<key>\w+))")]
    private static partial Regex SettingName { get; }

    [GeneratedRegex(@"```jsonc?\n(?<json>[^`]+)```")]
    private static partial Regex JsonBlock { get; }

    // Requests and the settings of other programs start with a lower-case key.
    [GeneratedRegex("^[^\"]*\"[A-Z]")]
    private static partial Regex StartsWithSection { get; }

    [GeneratedRegex(@"\*\*(?<text>[^*]+)\*\*")]
    private static partial Regex Bold { get; }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Whitespace { get; }

    [GeneratedRegex("--[a-z][a-z-]*")]
    private static partial Regex Flag { get; }

    [GeneratedRegex(@"^\s+(-\w \| )?--[a-z][^ ]*( \| -{1,2}[\w-]+)*\)")]
    private static partial Regex CaseLabel { get; }

    [GeneratedRegex(@"[^\w\- ]")]
    private static partial Regex NotInAnchor { get; }
}
