using Jarvis.Integrations.Hosts;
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
        "Jarvis.Assistant",
        "Jarvis.Automation",
        "Jarvis.Gate",
        "Jarvis.Integrations.Hosts",
        "Jarvis.Integrations.LanguageModels",
        "Jarvis.Maintenance.GuestChanges",
        "Jarvis.Maintenance.Power",
        "Jarvis.Maintenance.Updates",
        "Jarvis.Operations",
        "Jarvis.Platform.Auth",
        "Jarvis.Platform.Search",
        "Jarvis.Server",
        "Microsoft.AspNetCore.Hosting.Server",
        "Microsoft.AspNetCore.SignalR",
    ];

    private static readonly string[] ExcludedFolders = ["Monitoring/Problems/Runbooks", "Platform/Core/Http"];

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

        // Without the SSH services, the journal reader uses only the API.
        Assert.DoesNotContain(builder.Services, service =>
            service.ServiceType != typeof(JournalReader)
            && Array.Exists(ExcludedNamespaces, name =>
                $"{service.ServiceType.Namespace}.".StartsWith($"{name}.", StringComparison.Ordinal)
            )
        );
        var excludedTypes = ProductSources.GetTypeNames(ExcludedFolders);
        Assert.DoesNotContain(builder.Services, service => excludedTypes.Contains(service.ServiceType.Name));
        var host = builder.Build();
        await using ((IAsyncDisposable)host)
        {
            Assert.Contains(host.Services.GetServices<IHostedService>(), service => service is CheckInWorker);
            Assert.NotEmpty(host.Services.GetRequiredService<AlertCheckSet>().Create(host.Services).ToList());
        }
    }
}
