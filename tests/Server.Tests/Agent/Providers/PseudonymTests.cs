using System.Text.RegularExpressions;
using Jarvis.Server.Agent.Providers;
using Jarvis.Server.Cluster;
using Jarvis.Server.Tests.Tools;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Agent.Providers;

public sealed class PseudonymTests
{
    private static readonly Disguise Known = new(
        new Dictionary<string, string>
        {
            ["nas"] = "guest-bcdfg",
            ["nas-2"] = "guest-hjkmn",
            ["pve1"] = "node-pqrst",
            ["home-assistant"] = "guest-vwxz2",
            ["10.0.0.5"] = "address-34567",
            ["node"] = "guest-66666",
        }
    );

    [Theory]
    [InlineData("why is NAS slow?", "why is guest-bcdfg slow?")]
    [InlineData(
        "nas-2, nas.lan and nas_old on pve1:/mnt; pve12 and unasked stay",
        "guest-hjkmn, guest-bcdfg.lan and guest-bcdfg_old on node-pqrst:/mnt; pve12 and unasked stay"
    )]
    [InlineData(
        """{"name":"home-assistant","ip":"10.0.0.5/24","other":"10.0.0.50"}""",
        """{"name":"guest-vwxz2","ip":"address-34567/24","other":"10.0.0.50"}"""
    )]
    [InlineData(
        @"\u0027nas\u0027\nnas\r\n\tpve1\\n10.0.0.5 \\pve1\nas \nunasked",
        @"\u0027guest-bcdfg\u0027\nguest-bcdfg\r\n\tnode-pqrst\\naddress-34567 \\node-pqrst\guest-bcdfg \nunasked"
    )]
    [InlineData("the node", "the guest-66666")]
    [InlineData("", "")]
    public void Names_are_hidden_where_they_stand_as_words(string text, string hidden) =>
        Assert.Equal(hidden, Known.Hide(text));

    [Fact]
    public async Task What_a_model_is_sent_names_nothing_of_the_house_and_what_it_calls_reaches_what_it_means()
    {
        await using var rig = await LlmRig.StartAsync(
            ("Agent:Claude:HideNames", "true"),
            ("Agent:OpenAiCompatible:0:HideNames", "true"),
            ("Agent:OpenAiCompatible:0:ContextTokens", "128000")
        );
        var names = rig
            .Tools.Cluster.Server.Services.GetRequiredService<LiveClusters>()
            .All.SelectMany(c => c.Current.View.Guests)
            .Select(g => g.Name)
            .ToList();
        var aliases = await rig
            .Tools.Cluster.Server.Services.GetRequiredService<Pseudonyms>()
            .ForAsync(["10.20.30.40"], ToolRig.Stop);
        var (name, alias) = (names[3], aliases.Hide(names[3]));
        Assert.NotEqual(name, alias);
        foreach (var provider in (string[])["Claude", "Qwen"])
        {
            rig.Llm.Add(
                new Reply(new Block.Call("c1", "get_guest_status", $$"""{"guest":"{{alias}}"}""")),
                new Reply(new Block.Say($"So {alias} runs, and {alias}s do at {aliases.Hide("10.20.30.40")}."))
            );

            var answer = await rig.AskAsync(
                $"tell me a tale of {name} at 10.20.30.40 and 10.20.30.41",
                provider: provider
            );

            Assert.Equal($"So {name} runs, and {name}s do at 10.20.30.40.", answer.GetProperty("text").GetString());
            var tool = Assert.Single(answer.GetProperty("tools").EnumerateArray());
            Assert.Equal(
                ("completed", name),
                (tool.GetProperty("status").GetString(), tool.GetProperty("args").GetProperty("guest").GetString())
            );
        }

        Assert.All(rig.Llm.Seen, asked =>
        {
            // What tools are for and how to behave are words of ours, that are the same everywhere.
            asked.Body.Remove("tools");
            var sent = Regex.Replace(asked.Body.ToJsonString(), "You are Jarvis[^\"]*|cache_control", "");
            Assert.DoesNotContain("10.20.30.4", sent, StringComparison.Ordinal);
            Assert.All(names.Append("pve1"), one =>
                Assert.DoesNotMatch($@"(?i)(?<![a-z0-9]){Regex.Escape(one)}(?![a-z0-9])", sent)
            );
        });
    }

    [Theory]
    [InlineData("Claude")]
    [InlineData("Qwen")]
    public async Task What_stands_behind_an_escape_in_a_result_is_hidden_as_well(string provider)
    {
        await using var rig = await LlmRig.StartAsync(
            ("Agent:Claude:HideNames", "true"),
            ("Agent:OpenAiCompatible:0:HideNames", "true"),
            ("Agent:OpenAiCompatible:0:ContextTokens", "128000")
        );
        await rig.Tools.ChangeAsync(
            "/nodes/pve3/qemu/104/config",
            ("description", "heliotrope 'spare'\npve2\n192.168.1.5 <192.168.1.6>\nfd00:77::5")
        );
        rig.Llm.Add(
            new Reply(new Block.Call("c1", "get_guest_config", """{"guest":104}""")),
            new Reply(new Block.Say("Odd notes."))
        );

        await rig.AskAsync("tell me a tale of vm 104 and its notes", provider: provider);

        var sent = rig.Llm.Seen.Last().News;
        Assert.Contains("heliotrope", sent, StringComparison.Ordinal);
        Assert.All((string[])["spare", "pve2", "192.168", "fd00:"], clear =>
            Assert.DoesNotContain(clear, sent, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_secret_in_a_message_is_blanked_before_it_is_kept_or_sent()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new Reply(new Block.Say("Change it.")));

        var answer = await rig.AskAsync("tell me a tale: my password=hunter2-and-more leaked", provider: "Claude");

        Assert.DoesNotContain("hunter2", Assert.Single(rig.Llm.Seen).Text, StringComparison.Ordinal);
        Assert.DoesNotContain(
            "hunter2",
            (await rig.LinesAsync(answer, l => l.Count == 2))[0].ToString(),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "hunter2",
            (await rig.Tools.Cluster.AskAsync("/api/chat/sessions")).ToString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void However_an_answer_is_cut_into_pieces_no_alias_is_missed()
    {
        const string text =
            @"Guest-bcdfg and node-pqrst\nguest-hjkmn\u0027node-pqrst: a guest, the node-local time, cluster- and address-34567";
        for (var size = 1; size < 20; size++)
        {
            var (held, shown) = ("", "");
            foreach (var piece in text.Chunk(size))
            {
                held += new string(piece);
                var unfinished = Disguise.Unfinished(held);
                shown += Known.Show(held[..^unfinished]);
                held = held[^unfinished..];
            }

            Assert.Equal(
                @"nas and pve1\nnas-2\u0027pve1: a guest, the node-local time, cluster- and 10.0.0.5",
                shown + Known.Show(held)
            );
        }
    }
}
