using System.Net;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Watchers;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Integrations.Notifications;
using Jarvis.Server.Tests.Server.Cli;
using Jarvis.Simulator;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Tests.Maintenance.Watchers;

/// <summary>A message that the webhook has received from either instance.</summary>
internal sealed record ReceivedMessage(string Thread, string Title, string Text, bool IsResolved)
{
    public bool IsFromWatcher => Text.Contains("Sent by the watcher", StringComparison.Ordinal);
}

/// <summary>A main instance, a paired watcher and a simulated cluster on one fake clock, with a webhook channel.</summary>
internal sealed class WatcherRig : IAsyncDisposable
{
    public const string Down = "Jarvis is down";

    private static readonly TimeSpan Step = TimeSpan.FromSeconds(2.5);

    private readonly Link _link;
    private IHost? _watcher;
    private bool _isMainRunning = true;

    private WatcherRig(ClusterRig main, FakeWebhookServer webhook, Link link) =>
        (Main, Webhook, _link) = (main, webhook, link);

    public ClusterRig Main { get; }

    public LogLines WatcherLog { get; } = new();

    public SimulatorHost Simulator => Main.Simulators[0];

    public string WatcherFolder => Main.Folder.File("watcher");

    public FakeWebhookServer Webhook { get; }

    public IServiceProvider Watcher => _watcher!.Services;

    public IReadOnlyList<ReceivedMessage> Messages =>
        [
            .. Webhook.Requests.Select(request => new ReceivedMessage(
                (string)request.Body!["thread"]!,
                (string)request.Body["title"]!,
                (string)request.Body["text"]!,
                (bool)request.Body["over"]!
            )),
        ];

    /// <summary>Whether the watcher's check-ins are lost on their way.</summary>
    public bool IsPartitioned
    {
        get => _link.IsCut;
        set => _link.IsCut = value;
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Starts both instances, and waits until both have seen the healthy cluster.</summary>
    public static async Task<WatcherRig> StartAsync(Action<WebApplicationBuilder>? configure = null)
    {
        var link = new Link();
        var main = await ClusterRig.StartAsync(
            [1],
            [("Server:Port", $"{Loopback.FreePort()}")],
            builder =>
            {
                builder.Services.AddSingleton<IStartupFilter>(link);
                configure?.Invoke(builder);
            },
            workers: WorkerGroups.All
        );
        var rig = new WatcherRig(main, await FakeWebhookServer.StartAsync(), link);
        await rig.SendAsync(
            HttpMethod.Post,
            "/api/notifications/channels",
            new
            {
                kind = "webhook",
                name = "Hook",
                values = new { url = rig.Webhook.Address },
            }
        );
        await rig.PairAsync();
        await rig.StartWatcherAsync();
        await rig.WaitUntilAsync(
            () => HasEvaluated(rig.Watcher) && HasEvaluated(main.Server.Services),
            "the first evaluations"
        );
        return rig;
    }

    /// <summary>Creates a token with the commands that the dashboard shows.</summary>
    public static string CreateToken(SimulatorHost simulator) =>
        simulator.RunPveum(string.Join('\n', WatcherPairingService.CreateTokenCommands()))!;

    public IReadOnlyList<ReceivedMessage> About(string text) =>
        [.. Messages.Where(message => message.Title.Contains(text, StringComparison.Ordinal))];

    public bool WatcherHasAlert(string target) =>
        Watcher.GetRequiredService<AlertStore>().Active.Any(alert => alert.Target == target);

    public async Task<JsonElement> SendAsync(HttpMethod method, string path, object? body = null)
    {
        using var response = await Main.RequestAsync(method, path, body, (await Main.Server.SignInAsync()).Access);
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.True(response.IsSuccessStatusCode, $"{method} {path}: {response.StatusCode} {text}");
        return response.StatusCode is HttpStatusCode.NoContent || text.Length == 0 ? default : JsonElement.Parse(text);
    }

    public Task<string> FaultAsync(string kind, string target) =>
        Simulator.AddFaultAsync(kind, target, new Dictionary<string, string>(), Cancellation);

    /// <summary>Starts a VM as a user of Proxmox would.</summary>
    public async Task StartVmAsync(string node, int vmid)
    {
        using var client = new Jarvis.Proxmox.ProxmoxClient(
            new()
            {
                Endpoints = Simulator.Endpoints,
                Fingerprints = [.. Simulator.Fingerprints.Values],
                Credential = Jarvis.Proxmox.ProxmoxCredential.FromToken(Simulator.Token!),
                Transport = Main.Server.Time.Transport.ForProxmox(),
            },
            TimeProvider.System
        );
        await client.StartGuestAsync(node, ApiGuestType.Qemu, vmid, Cancellation);
    }

    public async Task StartWatcherAsync()
    {
        var pairing = new WatcherFiles(new SecretProtector(WatcherFolder)).ReadPairing()!;
        using var noScope = AmbientScope.Leave();
        var builder = StandbySetup.CreateBuilder([new("Data:Folder", WatcherFolder)], pairing);
        builder.Logging.ClearProviders().AddProvider(WatcherLog);
        builder.Services.Replace(ServiceDescriptor.Singleton<TimeProvider>(Main.Server.Time));
        builder.Services.Replace(ServiceDescriptor.Singleton(Main.Server.Time.Transport));
        _watcher = builder.Build();
        await _watcher.StartAsync(Cancellation);
    }

    public async Task StopWatcherAsync()
    {
        if (_watcher is { } watcher)
        {
            _watcher = null;
            await watcher.StopAsync(CancellationToken.None);
            await ((IAsyncDisposable)watcher).DisposeAsync();
        }
    }

    /// <summary>Stops the main instance without an announcement, and starts it again afterwards.</summary>
    public async Task CrashMainAsync(Func<Task> whileDown)
    {
        IsPartitioned = true;
        await Main.Server.Time.WaitUntilIdleAsync();
        ForgetCheckIns();
        await RestartMainAsync(() =>
        {
            IsPartitioned = false;
            return whileDown();
        });
    }

    /// <summary>Stops the main instance in order, as systemd does, and starts it again afterwards.</summary>
    public async Task RestartMainAsync(Func<Task> whileDown)
    {
        _isMainRunning = false;
        var stopping = Main.Server.DisposeAsync().AsTask();
        await WaitUntilAsync(() => stopping.IsCompleted, "the shutdown");
        await stopping;
        await Main.RestartAsync(whileDown);
        _isMainRunning = true;
    }

    public Task AdvanceAsync(TimeSpan time)
    {
        var end = Main.Server.Time.GetUtcNow() + time;
        return WaitUntilAsync(() => Main.Server.Time.GetUtcNow() >= end, $"{time} to pass");
    }

    public Task WaitUntilAsync(Func<bool> condition, string description) =>
        Main.Server.Time.RunUntilAsync(condition, Step, () =>
            $"Timed out waiting for {description}.\n{string.Join('\n', [.. Messages, .. WatcherLog.All.TakeLast(20)])}"
        );

    public async ValueTask DisposeAsync()
    {
        await StopWatcherAsync();
        if (_isMainRunning)
        {
            IsPartitioned = true;
            await Main.Server.Time.WaitUntilIdleAsync();
            ForgetCheckIns();
        }

        await Main.DisposeAsync();
        await Webhook.DisposeAsync();
    }

    private static bool HasEvaluated(IServiceProvider services) =>
        services.GetRequiredService<LiveClusters>().Only is { } cluster
        && services.GetRequiredService<MonitorStateRegistry>().GetLastEvaluatedAt(cluster) is not null;

    private async Task PairAsync()
    {
        var created = await SendAsync(
            HttpMethod.Post,
            "/api/watchers",
            new
            {
                name = "pi",
                address = Main.Server.Address,
                tokens = new { lab1 = CreateToken(Simulator) },
            }
        );
        var arguments = created.GetProperty("arguments").GetString()!.Split(' ').Select(word => word.Trim('\''));
        using var work = ExternalWork.Begin();
        var run = await CliRun.ExecuteAsync(["watch", "pair", .. arguments, "--data", WatcherFolder]);
        Assert.Equal((0, ""), (run.Code, run.Error));
    }

    /// <summary>Keeps the main instance from waiting for the watcher at its shutdown.</summary>
    private void ForgetCheckIns()
    {
        var services = Main.Server.Services;
        foreach (var watcher in services.GetRequiredService<WatcherStore>().List())
        {
            services.GetRequiredService<WatcherPresence>().Remove(watcher.Id);
        }
    }

    private sealed class Link : IStartupFilter
    {
        public bool IsCut { get; set; }

        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
            app =>
            {
                app.Use(
                    (context, following) =>
                    {
                        if (!IsCut || context.Request.Path != WatchProtocol.BasePath + WatchProtocol.CheckInPath)
                        {
                            return following(context);
                        }

                        context.Abort();
                        return Task.CompletedTask;
                    }
                );
                next(app);
            };
    }
}
