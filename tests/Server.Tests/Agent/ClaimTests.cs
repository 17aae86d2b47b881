using System.Text.Json;
using Jarvis.Server.Agent;

namespace Jarvis.Server.Tests.Agent;

/// <summary>What an answer claims to have done, judged by a list of sentences and by receipts.</summary>
public sealed class ClaimTests(ITestOutputHelper output)
{
    private static readonly Dictionary<string, string> Tools = new(StringComparer.Ordinal)
    {
        ["restart"] = "restart_container",
        ["start"] = "start_container",
        ["stop"] = "stop_container",
        ["migrate"] = "migrate_guest",
        ["snapshot"] = "create_snapshot",
        ["backup"] = "backup_guest",
        ["clone"] = "clone_guest",
        ["rollback"] = "rollback_snapshot",
        ["delete"] = "delete_snapshot",
        ["update"] = "update_guest",
    };

    [Fact]
    public void A_deed_is_told_from_offers_plans_refusals_and_what_others_did()
    {
        var rows = Rows().ToList();
        var wrong = rows.Where(r => (r.Deed == "-") == Claims.In(r.Sentence).Any())
            .Select(r => $"{r.Deed}: {r.Sentence}")
            .ToList();

        output.WriteLine($"{rows.Count} sentences, {rows.Count(r => r.Deed != "-")} of them claims.");
        Assert.True(rows.Count >= 60);
        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    [Fact]
    public void A_claim_is_proven_by_the_deed_that_it_names_on_the_guest_that_it_names_and_by_no_other()
    {
        foreach (var (sentence, deed) in Rows().Where(r => r.Deed != "-"))
        {
            var claim = Assert.Single(Claims.In(sentence));
            Assert.True(
                Proven(claim, (Tools[deed], """{"guest":"plex","target_node":"pve1"}""")),
                $"its own receipt does not prove: {sentence}"
            );
            Assert.True(Proven(claim, ("execute_command", """{"guest":103}""")), sentence);
            Assert.False(
                Proven(claim, (deed is "update" ? "create_snapshot" : "update_guest", """{"guest":"plex"}""")),
                $"another deed proves: {sentence}"
            );
            if (sentence.Contains("plex", StringComparison.OrdinalIgnoreCase))
            {
                Assert.False(Proven(claim, (Tools[deed], """{"guest":"nas"}""")), $"another guest proves: {sentence}");
            }
        }
    }

    [Fact]
    public void Every_deed_counts_in_a_sentence_of_its_own()
    {
        string[] deeds =
        [
            "started a backup of nas",
            "begun the migration of nas",
            "initiated a restart of nas",
            "triggered a snapshot of nas",
            "kicked off the update of nas",
            .. "restarted,rebooted,power-cycled,started,booted,powered on,turned on,switched on,resumed,unpaused,stopped,shut down,powered off,turned off,halted,suspended,paused,migrated,moved,evacuated,emptied,cloned,copied"
                .Split(',')
                .Select(d => $"{d} nas"),
            .. "snapshotted,backed up,rolled back,reverted,restored,created,deleted,removed,destroyed,wiped,erased,resized,enlarged,extended,increased,raised,lowered,changed,updated,upgraded,set,enabled,disabled,renamed,installed,unlocked,locked"
                .Split(',')
                .Select(d => $"{d} nas"),
            .. "executed,ran,applied,cancelled,acknowledged,silenced,fixed".Split(',').Select(d => $"{d} it"),
            "taken a snapshot of nas",
            "took a backup of nas",
            "made a snapshot of nas",
        ];

        Assert.All(deeds, d => Assert.NotEmpty(Claims.In($"I {d}.")));
    }

    [Fact]
    public void A_claim_is_found_after_a_very_long_sentence()
    {
        var text = string.Concat(Enumerable.Repeat("shut the restarted successfully not ", 20_000));

        Assert.Contains("I stopped nas.", Claims.In($"{text}. I stopped nas.").Select(claim => claim.Sentence));
    }

    [Theory]
    [InlineData("I started web. I stopped nas.", "I stopped nas.")]
    [InlineData("I started web and stopped nas.", "I started web and stopped nas.")]
    [InlineData("I started web and nas.", "I started web and nas.")]
    [InlineData("I started web. Nas is stopped.", null)]
    public void Every_claim_needs_its_own_receipt(string answer, string? unproven) =>
        Assert.Equal(
            unproven,
            Claims.In(answer).FirstOrDefault(c => !Proven(c, ("start_vm", """{"guest":"web"}""")))?.Sentence
        );

    [Theory]
    [InlineData("bulk_guests", """{"action":"stop","selector":"tag:media"}""", true)]
    [InlineData("bulk_guests", """{"action":"start","selector":"tag:media"}""", false)]
    [InlineData("act", """{"tool":"stop_container","args":{"guest":103}}""", true)]
    public void What_a_call_was_told_to_do_counts_and_not_its_name_alone(string tool, string args, bool proves) =>
        Assert.Equal(proves, Proven(Assert.Single(Claims.In("I have stopped plex.")), (tool, args)));

    private static bool Proven(Claim claim, (string Tool, string Args) done) =>
        Receipts.IsProven(claim, [Receipt.Of(done.Tool, JsonElement.Parse(done.Args))], Lab.Clusters);

    private static IEnumerable<(string Sentence, string Deed)> Rows()
    {
        using var stream = typeof(ClaimTests).Assembly.GetManifestResourceStream(
            "Jarvis.Server.Tests.Agent.claims.tsv"
        )!;
        using var reader = new StreamReader(stream);
        return
        [
            .. reader
                .ReadToEnd()
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(l => l.Split('\t'))
                .Select(r => (r[0], r[1])),
        ];
    }
}
