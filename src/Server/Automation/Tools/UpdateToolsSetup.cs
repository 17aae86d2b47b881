using Jarvis.Server.Automation.Tools.GuestUpdates;
using Jarvis.Server.Automation.Tools.RollingUpdates;

namespace Jarvis.Server.Automation.Tools;

/// <summary>Registers the services that the rolling update and guest update tools share.</summary>
internal static class UpdateToolsSetup
{
    public static IHostApplicationBuilder AddUpdateTools(this IHostApplicationBuilder builder)
    {
        builder.Services.AddSingleton<RollingUpdateChecks>().AddSingleton<RollingUpdatePlanner>();
        builder.Services.AddSingleton<RollingUpdateSteps>().AddSingleton<RollingUpdateRunner>();
        builder.Services.AddSingleton<GuestUpdatePlanner>().AddSingleton<GuestAptRunner>();
        builder.Services.AddSingleton<GuestUpdateSteps>().AddSingleton<GuestUpdater>();
        return builder;
    }
}
