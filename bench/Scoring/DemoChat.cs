using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;
using Jarvis.Server;
using Jarvis.Server.Evaluation;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Bench.Scoring;

/// <summary>
/// Sends messages to the built-in assistant of a new server with the demo cluster. The gate refuses every change and
/// every tool that would reach the network, so all messages see the same cluster.
/// </summary>
internal sealed class DemoChat(WebApplication server) : IAsyncDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan PollPause = TimeSpan.FromMilliseconds(100);

    public ToolCatalogue Catalog => GetService<ToolCatalogue>();

    public IReadOnlyList<GuestView> Guests => GetService<LiveClusters>().Only?.Current.View.Guests ?? [];

    /// <exception cref="EvaluationException">The server or the simulator did not start.</exception>
    public static async Task<DemoChat> StartAsync(
        string dataFolder,
        string? modelFolder,
        CancellationToken cancellationToken
    )
    {
        var settings = new Dictionary<string, string?>
        {
            ["Data:Folder"] = dataFolder,
            ["Server:Port"] = "0",
            ["Demo:Scenario"] = "homelab",
            ["Demo:Showcase"] = "false",
            ["Demo:SmartHome"] = "true",
            ["Memory:ModelFolder"] = modelFolder ?? "",
        };
        await using var errors = new StringWriter();
        var server = await Product.BuildAsync(HostingSetup.CreateIsolatedBuilder(settings), errors, builder =>
            builder
                .Services.AddSingleton(new OperatorConsole(TextWriter.Null))
                .AddSingleton<ICallerResolver>(s => new SandboxCallerResolver(() => CreateCaller(s)))
        ) ?? throw new EvaluationException(errors.ToString().TrimEnd());
        var chat = new DemoChat(server);
        try
        {
            await server.StartAsync(cancellationToken);
            await Sandbox.CreateAccountAsync(server.Services, cancellationToken);
            await chat.WaitUntilReadyAsync(cancellationToken);
            await chat.GetService<CapabilityIndex>().PrepareAsync(cancellationToken);
            return chat;
        }
        catch
        {
            await chat.DisposeAsync();
            throw;
        }
    }

    /// <summary>Sends the messages of a new conversation, separated by <c>&gt;&gt;</c>, and returns the last answer.</summary>
    public async Task<ChatLine> AskAsync(string conversation, CancellationToken cancellationToken)
    {
        var caller = CreateCaller(server.Services);
        string? session = null;
        foreach (var message in conversation.Split(" >> "))
        {
            var request = new ChatTurnRequest(caller, "chat", message, session, RuleBasedChatClient.Name, null, true);
            var run = (await GetService<ChatOrchestrator>().StartAnswerAsync(request, cancellationToken))!;
            await run.Completion.WaitAsync(cancellationToken);
            session = run.Session;
        }

        var lines = await GetService<ConversationStore>()
            .GetLinesAsync(Sandbox.User, session!, all: true, cancellationToken);
        return lines?.LastOrDefault(line => line.Role is "assistant")
            ?? throw new EvaluationException($"the answer to '{conversation}' was not stored.");
    }

    public async ValueTask DisposeAsync()
    {
        await server.StopAsync();
        await server.DisposeAsync();
    }

    private static Caller.Model CreateCaller(IServiceProvider services)
    {
        var kernel = services.GetRequiredService<SafetyKernel>();
        var caller = Sandbox.CreateModelCaller(kernel);
        return caller with
        {
            Scope = [.. caller.Scope!.Where(name => kernel.Invoker.Catalogue.Find(name)!.Tier is Tier.Green)],
        };
    }

    private async Task WaitUntilReadyAsync(CancellationToken cancellationToken)
    {
        var started = TimeProvider.System.GetTimestamp();
        while (Guests.Count == 0 || GetService<HomeDeviceDirectory>().GetNames() is { Cameras: [] })
        {
            if (TimeProvider.System.GetElapsedTime(started) > StartTimeout)
            {
                throw new EvaluationException("the demo cluster did not start.");
            }

            await Task.Delay(PollPause, TimeProvider.System, cancellationToken);
        }
    }

    private T GetService<T>()
        where T : notnull => server.Services.GetRequiredService<T>();
}
