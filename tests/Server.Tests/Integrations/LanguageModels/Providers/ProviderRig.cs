using System.Threading.Channels;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Assistant.Chat;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

/// <summary>A fake clock that records timers, so that a test can advance by exactly their due time.</summary>
internal sealed class TimerTrackingClock() : FakeTimeProvider(new(2026, 6, 30, 12, 0, 0, TimeSpan.Zero))
{
    private readonly Channel<TimeSpan> _timers = Channel.CreateUnbounded<TimeSpan>();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = base.CreateTimer(callback, state, dueTime, period);
        if (dueTime > TimeSpan.Zero && period == Timeout.InfiniteTimeSpan)
        {
            _timers.Writer.TryWrite(dueTime);
        }

        return timer;
    }

    /// <summary>Waits until a timer is created, advances the clock to it, and returns its delay.</summary>
    public async Task<TimeSpan> AdvanceToNextTimerAsync()
    {
        var due = await _timers
            .Reader.ReadAsync(TestContext.Current.CancellationToken)
            .AsTask()
            .WaitAsync(TestTimeout.Hang, TestContext.Current.CancellationToken);
        Advance(due);
        return due;
    }
}

/// <summary>
/// The providers as the server registers them, with fakes of both APIs on loopback and a separate spending ledger.
/// </summary>
internal sealed class ProviderRig : IAsyncDisposable
{
    private readonly IHost _host;
    private readonly TestFolder _folder;

    private ProviderRig(IHost host, TestFolder folder, FakeLlm llm, TimerTrackingClock time, LogLines log) =>
        (_host, _folder, Llm, Time, Log) = (host, folder, llm, time, log);

    public FakeLlm Llm { get; }

    public TimerTrackingClock Time { get; }

    public LogLines Log { get; }

    public ProviderChain Chain => _host.Services.GetRequiredService<ProviderChain>();

    public SpendLedger Spend => _host.Services.GetRequiredService<SpendLedger>();

    public AppDb Db => _host.Services.GetRequiredService<AppDb>();

    public IServiceProvider Services => _host.Services;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<ProviderRig> StartAsync(params (string Key, string? Value)[] settings)
    {
        var (folder, time, log) = (new TestFolder(), new TimerTrackingClock(), new LogLines());
        var llm = await FakeLlm.StartAsync(time);
        await File.WriteAllTextAsync(folder.File("key"), FakeLlm.Key, Cancellation);
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Logging.AddProvider(log).SetMinimumLevel(LogLevel.Trace);
        builder.Services.AddMetrics();
        builder.Services.AddSingleton<TimeProvider>(time);
        builder.Configuration.AddInMemoryCollection(
            new Dictionary<string, string?>
            {
                ["Data:Folder"] = folder.File("data"),
                ["Agent:Claude:BaseUrl"] = $"{llm.Address}",
                ["Agent:Claude:Model"] = "claude-sonnet-4-6",
                ["Agent:Claude:KeyFile"] = folder.File("key"),
                ["Agent:OpenAiCompatible:0:Name"] = "Qwen",
                ["Agent:OpenAiCompatible:0:Endpoint"] = $"{new Uri(llm.Address, "/v1")}",
                ["Agent:OpenAiCompatible:0:Model"] = "qwen2.5",
                ["Agent:OpenAiCompatible:0:KeyFile"] = folder.File("key"),
            }
        );
        builder.Configuration.AddInMemoryCollection(settings.Select(s => KeyValuePair.Create(s.Key, s.Value)));
        builder.AddPersistence();
        builder.Services.AddSingleton<LiveClusters>().AddSingleton<IGuestContentSource>(new NoGuestContent());
        builder.AddProviders();
        var host = builder.Build();
        await host.StartAsync(Cancellation);
        return new(host, folder, llm, time, log);
    }

    public Task WriteKeyAsync(string key) => File.WriteAllTextAsync(_folder.File("key"), key, Cancellation);

    public void DeleteKey() => File.Delete(_folder.File("key"));

    /// <summary>Returns the chain entry of the named provider.</summary>
    public async Task<ProviderChainEntry> GetEntryAsync(string name, string session = "s1") =>
        (await Chain.GetOrderedAsync([name], session, Cancellation))[0] is { } first && first.Name == name
            ? first
            : throw new InvalidOperationException($"{name} is not first.");

    public async Task<IChatClient> GetClientAsync(string name, string session = "s1") =>
        await GetEntryAsync(name, session) is { Client: { } client }
            ? client
            : throw new InvalidOperationException((await GetEntryAsync(name, session)).SkipReason);

    public async Task<ChatResponse> AskAsync(string name, string text = "hello", ChatOptions? options = null) =>
        await (await GetClientAsync(name))
            .GetResponseAsync([new(ChatRole.User, text)], options ?? CreateToolOptions(), Cancellation)
            .WaitAsync(TestTimeout.Hang, Cancellation);

    public Task<ProviderException> AskExpectingFailureAsync(string name, string text = "hello") =>
        Assert.ThrowsAsync<ProviderException>(() => AskAsync(name, text));

    public static ChatOptions CreateToolOptions(params string[] names) =>
        new()
        {
            Tools =
            [
                .. (names.Length > 0 ? names : ["start_guest", "get_node"]).Select(n =>
                    AIFunctionFactory.CreateDeclaration(
                        n,
                        $"Does {n}.",
                        System
                            .Text.Json.JsonDocument.Parse(
                                """{"type":"object","properties":{"vmid":{"type":"integer","minimum":100}}}"""
                            )
                            .RootElement
                    )
                ),
            ],
        };

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync(CancellationToken.None);
        _host.Dispose();
        await Llm.DisposeAsync();
        _folder.Dispose();
    }
}
