using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.Clusters;

internal static class KnownErrorsSetup
{
    public static void AddKnownErrors(this IHostApplicationBuilder builder)
    {
        builder.Services.AddOptions<KnownErrorsOptions>().BindConfiguration("KnownErrors");
        builder.Services.AddSingleton(services => new ErrorCatalog(
            UserEntryFile.Create(
                services.GetRequiredService<IOptions<KnownErrorsOptions>>().Value.File,
                services.GetRequiredService<DataFolder>()
            )
        ));
        // The tools need the explainer, and the explainer offers tools as fixes.
        builder.Services.AddSingleton(services => new ErrorExplainer(
            services.GetRequiredService<ErrorCatalog>(),
            new(services.GetRequiredService<ToolCatalogue>)
        ));
        builder.Services.AddHealthChecks().AddCheck<KnownErrorsHealthCheck>("known-errors");
    }
}
