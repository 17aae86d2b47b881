using System.Text.RegularExpressions;
using CsCheck;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed partial class ApiReadTableTests
{
    /// <summary>Spellings that a server could decode, normalize or cut off.</summary>
    internal static readonly string[] HostileParts =
    [
        "",
        ".",
        "..",
        "%2e%2e",
        "%2F",
        "/",
        "//",
        "\\",
        "?",
        "?file=a",
        "#",
        ";",
        "\0",
        "\n",
        " ",
        "+",
        "0",
        "*",
        "{node}",
        "／",
        "．．",
        "../report",
        "/../104",
        "%31%30%34",
        "/agent/file-read",
        "/log",
        "1e2",
        "٤",
    ];

    [GeneratedRegex(@"\{[^}]+\}")]
    private static partial Regex Placeholder { get; }

    [GeneratedRegex(@"\b[a-z]+(?:_[a-z]+)+\b")]
    private static partial Regex ToolName { get; }

    /// <summary>Inserts hostile parts into a path, or replaces some of its characters with them.</summary>
    internal static Gen<string> Mutate(Gen<string> paths) =>
        paths.Select(Gen.Select(Gen.Int[0, 1000], Gen.Int[0, 4], Gen.OneOf(HostileParts)).Array[0, 2], (path, edits) =>
            edits.Aggregate(path, (text, edit) =>
            {
                var start = edit.Item1 % (text.Length + 1);
                return text[..start] + edit.Item3 + text[Math.Min(text.Length, start + edit.Item2)..];
            })
        );

    [Fact]
    public void The_table_has_the_340_reads_of_version_9_2_and_the_one_that_only_8_4_has()
    {
        var paths = ApiReadTable.Rules.Select(rule => rule.Path.Text).ToList();

        Assert.Equal(paths.Distinct().Order(StringComparer.Ordinal), paths);
        Assert.Equal(
            ["access 19", "cluster 128", "nodes 189", "pools 2", "storage 2", "version 1"],
            paths.CountBy(path => path.Split('/')[1]).Select(group => $"{group.Key} {group.Value}")
        );
    }

    [Fact]
    public void Each_row_is_well_formed_and_is_the_only_one_that_its_paths_match() =>
        Assert.All(EmbeddedText.ReadTable(typeof(ApiReadTable), "api-reads.tsv"), row =>
        {
            Assert.Equal(6, row.Length);
            Assert.Matches(@"\A(?:refused|(?:viewer|operator|admin)(?: unscoped)?)\z", row[1]);
            Assert.Matches(@"\A(?:-|backups|(?:/[a-z/]*:[A-Za-z]+\.Audit ?)+)\z", row[4]);
            Assert.True(row[1] is not "refused" || row[2] is "-", "A refused read has no parameters.");
            Assert.Equal(row[1] is "refused", row[5].EndsWith('.'));
            Assert.All(ToolName.Matches(row[5]), name => Assert.NotNull(ProductCatalogue.Instance.Find(name.Value)));
            var path = Placeholder.Replace(row[0], "100");
            Assert.Single(ApiReadTable.Rules, rule => rule.Path.Match(path) is not null);
        });

    [Fact]
    public void No_allowed_read_takes_an_address_a_credential_or_a_file()
    {
        string[] dangerous =
        [
            "url",
            "server",
            "portal",
            "directory",
            "reference",
            "password",
            "ticket",
            "vncticket",
            "file",
            "filepath",
            "download",
        ];

        Assert.Empty(ApiReadTable.Rules.SelectMany(rule => rule.Parameters).Intersect(dangerous));
    }

    [Theory]
    [InlineData("/nodes/pve1/report", "whole configuration files")]
    [InlineData("/nodes/pve1/scan/nfs", "connect to an address")]
    [InlineData("/nodes/pve1/qemu/100/agent/file-read", "Use read_file.")]
    [InlineData("/nodes/*/qemu/*/cloudinit/dump", "password hash")]
    [InlineData("/nodes/pve1/syslog", "Use get_journal.")]
    [InlineData("/access/users", "needs the admin role")]
    [InlineData("/cluster/firewall/rule", "Similar paths: /cluster/firewall/rules, ")]
    [InlineData("/api2/json/nodes/pve1/qemu/web/config", "Similar paths: /nodes/{node}/qemu/{vmid}/config, ")]
    [InlineData("/cluster/resources?type=vm", "Pass the query in params.")]
    public void A_refusal_names_its_cause(string path, string expected)
    {
        var refusal = Assert.Throws<WrongStateException>(() => ApiReadRequest.Create(path, [], Role.Operator, true));

        Assert.Contains(expected, refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_accepted_path_is_sent_as_it_was_matched_and_to_no_refused_read()
    {
        var paths = Gen.OneOf<string>([
            .. ApiReadTable.Rules.Select(rule => Placeholder.Replace(rule.Path.Text, "100")),
        ]);

        Mutate(paths)
            .Select(Gen.Enum<Role>(), Gen.Bool)
            .Sample(
                (path, role, seesAll) =>
                {
                    if (TryCreate(path, [], role, seesAll) is not { } request)
                    {
                        return;
                    }

                    // What Proxmox routes: the encoded values, after the client's and its own normalization.
                    var sent = request.Rule.Path.Fill(name => Uri.EscapeDataString(request.Match[name]!));
                    var routed = Uri.UnescapeDataString(new Uri($"https://node{sent}").PathAndQuery);
                    Assert.Equal(path, routed);
                    Assert.DoesNotContain(routed.Split('/').Skip(1), part => part is "" or "." or "..");
                    Assert.Same(
                        request.Rule,
                        Assert.Single(ApiReadTable.Rules, r => r.Path.Match(routed, true) is not null)
                    );
                    Assert.True(request.Rule.MinRole <= role);
                    Assert.True(seesAll || request.Match["vmid"] is not null);
                },
                iter: 3000
            );
    }

    [Fact]
    public void Only_listed_parameters_with_one_plain_value_are_accepted()
    {
        var names = Mutate(Gen.OneOf("current", "snapshot", "vmid", "node", "Snapshot"));
        var values = Mutate(Gen.Const("daily")).Array[0, 2];

        names
            .Select(values)
            .Sample(
                (name, value) =>
                {
                    var request = TryCreate("/nodes/a/qemu/100/config", new() { [name] = value }, Role.Admin, true);

                    var isPlain = value is [var only] && only.All(c => c is >= ' ' and <= '~');
                    Assert.Equal(name is "current" or "snapshot" && isPlain, request is not null);
                },
                iter: 1000
            );
    }

    private static ApiReadRequest? TryCreate(string path, RequestParameters parameters, Role role, bool seesAll)
    {
        try
        {
            return ApiReadRequest.Create(path, parameters, role, seesAll);
        }
        catch (WrongStateException)
        {
            return null;
        }
    }
}
