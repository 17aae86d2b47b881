namespace Jarvis.Server.Terminal;

/// <summary>Terminals of people on the hosts.</summary>
internal static class TerminalSetup
{
    public static IHostApplicationBuilder AddTerminal(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddOptions<TerminalOptions>()
            .BindConfiguration(TerminalOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder.Services.AddSingleton<Consoles>().AddSingleton<TerminalPlaces>();
        builder
            .Services.AddSingleton<TerminalSessions>()
            .AddHostedService(s => s.GetRequiredService<TerminalSessions>());
        return builder;
    }
}
