using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Hosts;

/// <summary>Registers the interactive terminals.</summary>
internal static class TerminalSetup
{
    public static IHostApplicationBuilder AddTerminal(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddOptions<TerminalOptions>()
            .BindConfiguration(TerminalOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder.Services.AddSingleton<GuestConsoleConnector>().AddSingleton<TerminalConnector>();
        builder.Services.AddSingleton<GraphicalConsoleService>();
        builder.Services.AddSingleton<TerminalSessionRegistry>().AddSingleton<TerminalPasswordCheck>();
        builder.Services.AddSingleton<TerminalService>().AddWorker<TerminalTimeoutWorker>();
        return builder;
    }
}
