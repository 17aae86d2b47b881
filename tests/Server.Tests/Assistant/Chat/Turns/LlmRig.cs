using System.Net;
using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>The product with fakes of both provider APIs on loopback.</summary>
internal sealed class LlmRig : IAsyncDisposable
{
    public required ToolRig Tools { get; init; }

    public required FakeLlm Llm { get; init; }

    public static Task<LlmRig> StartAsync(params (string Key, string Value)[] settings) =>
        StartAsync(TestServices.WaitForChatActions, settings);

    public static Task<LlmRig> StartAsync(WorkerGroups workers, params (string Key, string Value)[] settings) =>
        StartAsync(TestServices.WaitForChatActions, settings, workers);

    /// <summary>Starts a server that moves long actions to the background, as the product does.</summary>
    public static Task<LlmRig> StartWithBackgroundActionsAsync(params (string Key, string Value)[] settings) =>
        StartAsync(TestServices.UseDefaultActionWaits, settings);

    private static async Task<LlmRig> StartAsync(
        Action<WebApplicationBuilder> setWaits,
        (string Key, string Value)[] settings,
        WorkerGroups workers = WorkerGroups.None
    )
    {
        var llm = await FakeLlm.StartAsync();
        var cluster = await ClusterRig.StartAsync(
            [1],
            [.. await CreateSettingsAsync(llm), .. settings],
            setWaits,
            workers: WorkerGroups.Assistant | workers
        );
        return new()
        {
            Tools = new() { Cluster = cluster },
            Llm = llm,
        };
    }

    /// <summary>Returns the settings that configure the fake as both Claude and Qwen.</summary>
    public static async Task<(string Key, string Value)[]> CreateSettingsAsync(FakeLlm llm)
    {
        var key = await llm.WriteKeyFileAsync();
        return
        [
            ("Agent:Claude:BaseUrl", $"{llm.Address}"),
            ("Agent:Claude:KeyFile", key),
            ("Agent:Claude:AllowBackground", "true"),
            ("Agent:OpenAiCompatible:0:Name", "Qwen"),
            ("Agent:OpenAiCompatible:0:Endpoint", $"{new Uri(llm.Address, "/v1")}"),
            ("Agent:OpenAiCompatible:0:Model", "qwen2.5"),
            ("Agent:OpenAiCompatible:0:KeyFile", key),
            // Background jobs must not consume the scripted responses.
            ("Memory:SummariseByModel", "false"),
            ("Monitoring:GuessByModel", "false"),
            ("Monitoring:SummariseByModel", "false"),
        ];
    }

    public Task<JsonElement> AskAsync(string message, JsonElement after, string? provider = null, int? from = null) =>
        AskAsync(message, after.GetProperty("sessionId").GetString(), provider, from);

    public async Task<JsonElement> AskAsync(
        string message,
        string? sessionId = null,
        string? provider = null,
        int? from = null
    )
    {
        var (status, answer) = await Tools.SendAsync(
            JsonSerializer.Serialize(
                new
                {
                    message,
                    sessionId,
                    provider,
                    from,
                }
            ),
            path: "/api/chat"
        );
        Assert.True(status is HttpStatusCode.OK, $"{status} {answer}");
        return answer;
    }

    /// <summary>Lets a hosted model always read the content of files.</summary>
    public async Task AllowFilesAsync(string model = "Claude")
    {
        var path = $"/api/models/{model}/file-consent";
        using var response = await Tools.Cluster.RequestAsync(HttpMethod.Put, path, new { always = true });
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    /// <summary>Returns the id of the running answer in the newest conversation.</summary>
    public async Task<string?> GetActiveRunIdAsync() =>
        (
            await Tools.Cluster.RequestAsync(
                $"/api/chat/sessions/{(await Tools.Cluster.RequestAsync("/api/chat/sessions"))[0].GetProperty("id").GetString()}"
            )
        )
            .GetProperty("runId")
            .GetString();

    /// <summary>Cancels the running answer and returns its partial response.</summary>
    public async Task<JsonElement> CancelRunAsync(Task<HttpResponseMessage> request)
    {
        using (
            var cancelled = await Tools.Cluster.RequestAsync(
                HttpMethod.Post,
                $"/api/chat/runs/{await GetActiveRunIdAsync()}/cancel"
            )
        )
        {
            Assert.Equal(HttpStatusCode.NoContent, cancelled.StatusCode);
        }

        using var answer = await request;
        return JsonElement.Parse(await answer.Content.ReadAsStringAsync(ToolRig.Cancellation));
    }

    /// <summary>Approves or denies the pending call of an answer, and waits until its outcome is posted.</summary>
    public async Task DecideAsync(JsonElement answer, string decision, string? id = null)
    {
        id ??= Assert.Single(answer.GetProperty("approvals").EnumerateArray()).GetString()!;
        var shown = await Tools.Cluster.RequestAsync($"/api/approvals/{id}");
        var (status, decided) = await Tools.DecideAsync(
            shown,
            new { decision, seen = shown.GetProperty("seen").GetString() }
        );
        Assert.True((int)status < 300, $"{status} {decided}");
        if (decision is "approve")
        {
            await Tools.WaitForSuccessAsync(decided);
        }

        await WaitForLinesAsync(answer, lines =>
        {
            Tools.Cluster.Server.Time.Advance(TimeSpan.FromMilliseconds(250));
            return lines.Any(l =>
                l.GetProperty("role").GetString() == "outcome" && l.GetRawText().Contains(id, StringComparison.Ordinal)
            );
        });
    }

    /// <summary>
    /// Advances the clock while an action runs, and returns the conversation when its requests have ended or wait for a
    /// decision.
    /// </summary>
    public async Task<List<JsonElement>> SettleAsync(JsonElement answer)
    {
        var background = Tools.Cluster.Server.Services.GetRequiredService<BackgroundActionService>();
        while (background.IsWorking(answer.GetProperty("sessionId").GetString()!))
        {
            if ((await Tools.Cluster.RequestAsync("/api/tools/runs")).GetArrayLength() > 0)
            {
                await Tools.Cluster.Server.Time.StepAsync(TimeSpan.FromSeconds(3));
            }

            await Tools.TickAsync();
        }

        return await WaitForLinesAsync(answer, _ => true);
    }

    /// <summary>Waits until the lines of a conversation satisfy the condition, and returns them.</summary>
    public async Task<List<JsonElement>> WaitForLinesAsync(JsonElement answer, Func<List<JsonElement>, bool> condition)
    {
        for (var i = 0; ; i++)
        {
            var lines = (
                await Tools.Cluster.RequestAsync($"/api/chat/sessions/{answer.GetProperty("sessionId").GetString()}")
            )
                .GetProperty("lines")
                .EnumerateArray()
                .ToList();
            if (condition(lines))
            {
                return lines;
            }

            Assert.True(i < 400, $"The conversation still has {lines.Count} lines: {string.Join(" | ", lines)}");
            await Tools.TickAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Tools.DisposeAsync();
        await Llm.DisposeAsync();
    }
}
