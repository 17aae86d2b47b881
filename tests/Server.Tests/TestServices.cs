using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Apps;
using Jarvis.Maintenance.Power;
using Jarvis.Safety;
using Jarvis.Server.Tests.Maintenance.Apps;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Server.Tests;

/// <summary>Adjusts the services of a test server.</summary>
internal static class TestServices
{
    /// <summary>Hashes passwords and the approval passphrase with few iterations.</summary>
    public static void UseCheapHashes(WebApplicationBuilder builder)
    {
        const int iterations = 1_000;
        builder.Services.Configure<PasswordHasherOptions>(o => o.IterationCount = iterations);
        var create = builder.Services.Single(s => s.ServiceType == typeof(SafetyOptions)).ImplementationFactory!;
        builder.Services.Replace(
            ServiceDescriptor.Singleton(services => (SafetyOptions)create(services) with { KeywordRounds = iterations })
        );
    }

    /// <summary>
    /// Removes ASP.NET Core's optional cache of combined authorization policies. It builds every endpoint a second time
    /// at startup, which a server that lives for one test never earns back.
    /// </summary>
    public static void RemovePolicyCache(WebApplicationBuilder builder)
    {
        foreach (var cache in builder.Services.Where(s => s.ServiceType.Name == "AuthorizationPolicyCache").ToList())
        {
            builder.Services.Remove(cache);
        }
    }

    /// <summary>
    /// Makes the chat wait for its actions, so that an answer has their results. With the product's short waits, most
    /// actions continue in the background.
    /// </summary>
    public static void WaitForChatActions(WebApplicationBuilder builder)
    {
        var wait = TimeSpan.FromMinutes(10);
        var waits = new ActionWaits
        {
            Interactive = wait,
            SingleResponse = wait,
            Foreground = wait,
        };
        builder.Services.Replace(ServiceDescriptor.Singleton(waits));
    }

    /// <summary>
    /// Lengthens the SSH timeouts, which run in real time. On a busy machine the key exchange alone can exceed them.
    /// </summary>
    public static void WaitForSsh(WebApplicationBuilder builder) =>
        builder.Services.Replace(
            ServiceDescriptor.Singleton(services => new SshClientFactory(services.GetRequiredService<HostKeyStore>())
            {
                ConnectTimeout = TestTimeout.Hang,
                SftpTimeout = TestTimeout.Hang,
            })
        );

    /// <summary>Lengthens the timeouts of connection tests, which also run in real time.</summary>
    public static void WaitForConnectionTests(WebApplicationBuilder builder)
    {
        builder.Services.Replace(ServiceDescriptor.Singleton(new NutClient { Timeout = TestTimeout.Hang }));
        builder.Services.Replace(
            ServiceDescriptor.Singleton(services => new ClusterConnectionTester(
                services.GetRequiredService<TimeProvider>()
            )
            {
                TestTimeout = TestTimeout.Hang,
                VersionTimeout = TestTimeout.Hang,
            })
        );
    }

    public static void KeepCheckTrialsOnLoopback(WebApplicationBuilder builder) =>
        builder.Services.Replace(ServiceDescriptor.Singleton<ICheckTrial, LoopbackCheckTrial>());

    /// <summary>Restores the product's waits, for tests of actions that continue in the background.</summary>
    public static void UseDefaultActionWaits(WebApplicationBuilder builder) =>
        builder.Services.Replace(ServiceDescriptor.Singleton(new ActionWaits()));
}
