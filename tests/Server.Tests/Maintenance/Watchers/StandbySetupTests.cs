using Jarvis.Maintenance.Watchers;
using Jarvis.Monitoring.Problems;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Jarvis.Server.Tests.Maintenance.Watchers;

public sealed class StandbySetupTests
{
    private static readonly string[] ExcludedNamespaces =
    [
        "Jarvis.Safety",
        "Jarvis.Server.Assistant",
        "Jarvis.Server.LanguageModels",
        "Jarvis.Server.Auth",
        "Jarvis.Server.Automation",
        "Jarvis.Server.Gate",
        "Jarvis.Server.Hosts",
        "Jarvis.Server.Mcp",
        "Jarvis.Server.Monitoring.Runbooks",
        "Jarvis.Server.Operations",
        "Jarvis.Server.Platform.Http",
        "Jarvis.Server.Search",
        "Jarvis.Server.Voice",
        "Microsoft.AspNetCore.Hosting.Server",
        "Microsoft.AspNetCore.SignalR",
    ];

    /// <summary>Fails when detection or a channel gets a dependency that only the full server has.</summary>
    [Fact]
    public async Task The_watcher_has_every_service_that_it_needs_and_none_that_acts_or_listens()
    {
        using var folder = new TestFolder();
        var pairing = new Pairing(
            "pi",
            new("http://127.0.0.1:9"),
            null,
            "credential",
            new Dictionary<string, string>()
        );
        var builder = StandbySetup.CreateBuilder([new("Data:Folder", folder.Path)], pairing);

        Assert.DoesNotContain(builder.Services, service =>
            Array.Exists(ExcludedNamespaces, name =>
                $"{service.ServiceType.Namespace}.".StartsWith($"{name}.", StringComparison.Ordinal)
            )
        );
        var host = builder.Build();
        await using ((IAsyncDisposable)host)
        {
            Assert.Contains(host.Services.GetServices<IHostedService>(), service => service is CheckInWorker);
            Assert.NotEmpty(host.Services.GetRequiredService<AlertCheckSet>().Create(host.Services).ToList());
        }
    }
}
