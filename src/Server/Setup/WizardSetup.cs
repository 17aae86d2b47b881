using Jarvis.Platform.Core;

namespace Jarvis.Server.Setup;

public static class WizardSetup
{
    public static WebApplicationBuilder AddSetup(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        services.AddOptions<SetupOptions>().BindConfiguration("Setup");
        services.AddDocuments(SetupCompletion.Kind).AddSingleton<SetupWizard>();
        services.AddWorker<SetupLink>().AddWorker<AccessUpgrade>();
        foreach (var step in ServerTypes.GetSubclasses<SetupStep>())
        {
            services.AddSingleton(typeof(SetupStep), step);
        }

        return builder;
    }

    public static void MapSetup(this WebApplication app) => app.MapSetupApi();
}
