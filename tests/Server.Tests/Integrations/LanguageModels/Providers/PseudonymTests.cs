using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

public sealed class PseudonymTests
{
    private static readonly Pseudonymizer Sample = new(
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
    public void Names_are_replaced_only_at_word_boundaries(string text, string hidden) =>
        Assert.Equal(hidden, Sample.Pseudonymize(text));

    [Fact]
    public async Task Requests_contain_no_real_names_and_tool_calls_reach_the_real_target()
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
            .Tools.Cluster.Server.Services.GetRequiredService<PseudonymStore>()
            .GetPseudonymizerAsync(["10.20.30.40"], ToolRig.Cancellation);
        var (name, alias) = (names[3], aliases.Pseudonymize(names[3]));
        Assert.NotEqual(name, alias);
        foreach (var provider in (string[])["Claude", "Qwen"])
        {
            rig.Llm.Add(
                new LlmReply(new LlmBlock.ToolCall("c1", "get_guest_status", $$"""{"guest":"{{alias}}"}""")),
                new LlmReply(
                    new LlmBlock.Output($"So {alias} runs, and {alias}s do at {aliases.Pseudonymize("10.20.30.40")}.")
                )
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

        Assert.All(rig.Llm.Requests, request =>
        {
            // Tool descriptions and the system rules are fixed text and contain no resource names.
            request.Body.Remove("tools");
            var sent = Regex.Replace(request.Body.ToJsonString(), "You are Jarvis[^\"]*|cache_control", "");
            Assert.DoesNotContain("10.20.30.4", sent, StringComparison.Ordinal);
            Assert.All(names.Append("pve1"), realName =>
                Assert.DoesNotMatch($@"(?i)(?<![a-z0-9]){Regex.Escape(realName)}(?![a-z0-9])", sent)
            );
        });
    }

    [Theory]
    [InlineData("Claude")]
    [InlineData("Qwen")]
    public async Task Names_after_a_JSON_escape_in_a_result_are_replaced(string provider)
    {
        await using var rig = await LlmRig.StartAsync(
            ("Agent:Claude:HideNames", "true"),
            ("Agent:OpenAiCompatible:0:HideNames", "true"),
            ("Agent:OpenAiCompatible:0:ContextTokens", "128000")
        );
        await rig.Tools.PutToProxmoxAsync(
            "/nodes/pve3/qemu/104/config",
            ("description", "heliotrope 'spare'\npve2\n192.168.1.5 <192.168.1.6>\nfd00:77::5")
        );
        rig.Llm.Add(
            new LlmReply(new LlmBlock.ToolCall("c1", "get_guest_config", """{"guest":104}""")),
            new LlmReply(new LlmBlock.Output("Odd notes."))
        );

        await rig.AskAsync("tell me a tale of vm 104 and its notes", provider: provider);

        var sent = rig.Llm.Requests.Last().NewMessages;
        Assert.Contains("heliotrope", sent, StringComparison.Ordinal);
        Assert.All((string[])["spare", "pve2", "192.168", "fd00:"], plainText =>
            Assert.DoesNotContain(plainText, sent, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_secret_in_a_message_is_redacted_before_it_is_stored_or_sent()
    {
        await using var rig = await LlmRig.StartAsync();
        rig.Llm.Add(new LlmReply(new LlmBlock.Output("Change it.")));

        var answer = await rig.AskAsync("tell me a tale: my password=hunter2-and-more leaked", provider: "Claude");

        Assert.DoesNotContain("hunter2", Assert.Single(rig.Llm.Requests).Text, StringComparison.Ordinal);
        Assert.DoesNotContain(
            "hunter2",
            (await rig.WaitForLinesAsync(answer, l => l.Count == 2))[0].ToString(),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "hunter2",
            (await rig.Tools.Cluster.RequestAsync("/api/chat/sessions")).ToString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Aliases_are_restored_for_every_chunk_size()
    {
        const string text =
            @"Guest-bcdfg and node-pqrst\nguest-hjkmn\u0027node-pqrst: a guest, the node-local time, cluster- and address-34567";
        for (var size = 1; size < 20; size++)
        {
            var (pending, restored) = ("", "");
            foreach (var chunk in text.Chunk(size))
            {
                pending += new string(chunk);
                var unfinished = Pseudonymizer.GetPartialAliasLength(pending);
                restored += Sample.Restore(pending[..^unfinished]);
                pending = pending[^unfinished..];
            }

            Assert.Equal(
                @"nas and pve1\nnas-2\u0027pve1: a guest, the node-local time, cluster- and 10.0.0.5",
                restored + Sample.Restore(pending)
            );
        }
    }
}
