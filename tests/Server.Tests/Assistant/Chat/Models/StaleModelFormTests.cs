using System.Net;
using Jarvis.Server.Tests.Compatibility;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Two tabs load Settings → Models, and then both save.</summary>
public sealed class StaleModelFormTests
{
    [Fact]
    public async Task A_model_keeps_a_context_size_that_was_entered_meanwhile()
    {
        await using var llm = await FakeLlm.StartAsync();
        await using var server = await TestServer.StartAsync();
        var admin = new JsonClient(server.Http, (await server.SignInAsync()).Access);
        var form = new
        {
            kind = "openAi",
            name = "Qwen",
            address = $"{new Uri(llm.Address, "/v1")}",
            model = "qwen2.5",
            key = (string?)null,
            contextTokens = (int?)null,
            hideNames = false,
            skipTest = true,
        };
        var version = (await admin.PostAsync("/api/models", form with { key = FakeLlm.Key }))["models"]![0]!["version"];

        await admin.SaveFormAsync("/api/models/Qwen", form with { contextTokens = 20_000 }, version);
        var saved = await admin.SaveFormAsync(
            "/api/models/Qwen",
            form with
            {
                hideNames = true,
                skipTest = false,
            },
            version
        );

        var model = saved["models"]![0]!;
        Assert.Equal(
            (20_000, true, true),
            ((int)model["contextTokens"]!, (bool)model["hideNames"]!, (bool)model["hasKey"]!)
        );
    }

    [Fact]
    public async Task Names_are_not_revealed_to_an_address_that_was_entered_meanwhile()
    {
        await using var first = await FakeLlm.StartAsync();
        await using var second = await FakeLlm.StartAsync();
        await using var server = await TestServer.StartAsync();
        var admin = new JsonClient(server.Http, (await server.SignInAsync()).Access);
        var form = new
        {
            kind = "openAi",
            name = "Qwen",
            address = $"{new Uri(first.Address, "/v1")}",
            model = "qwen2.5",
            hideNames = true,
            skipTest = true,
        };
        var version = (await admin.PostAsync("/api/models", form))["models"]![0]!["version"];

        await admin.SaveFormAsync(
            "/api/models/Qwen",
            form with
            {
                address = $"{new Uri(second.Address, "/v1")}",
            },
            version
        );
        await admin.SaveFormAsync(
            "/api/models/Qwen",
            form with
            {
                hideNames = false,
            },
            version,
            HttpStatusCode.PreconditionFailed
        );

        Assert.True((bool)(await admin.GetAsync("/api/models"))["models"]![0]!["hideNames"]!);
    }

    [Fact]
    public async Task A_default_cap_that_a_form_sends_back_does_not_replace_a_new_one()
    {
        await using var server = await TestServer.StartAsync();
        var admin = new JsonClient(server.Http, (await server.SignInAsync()).Access);
        var loaded = (await admin.GetAsync("/api/models"))["caps"]!;
        var form = new { dailyUsd = (decimal)loaded["dailyUsd"]!, monthlyUsd = (decimal)loaded["monthlyUsd"]! };

        await admin.SaveFormAsync("/api/spend/caps", form with { dailyUsd = 1 }, loaded["version"]);
        var saved = await admin.SaveFormAsync("/api/spend/caps", form with { monthlyUsd = 7 }, loaded["version"]);

        Assert.Equal((1m, 7m), ((decimal)saved["caps"]!["dailyUsd"]!, (decimal)saved["caps"]!["monthlyUsd"]!));
    }
}
