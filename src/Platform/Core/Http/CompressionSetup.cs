using System.IO.Compression;
using Microsoft.AspNetCore.ResponseCompression;

namespace Jarvis.Platform.Core;

/// <summary>Compresses the responses of the routes that ask for it, if the client accepts gzip.</summary>
internal static class CompressionSetup
{
    public static void AddCompression(this IServiceCollection services) =>
        services
            .AddResponseCompression(options =>
            {
                options.EnableForHttps = true;
                options.Providers.Add<GzipCompressionProvider>();
            })
            .Configure<GzipCompressionProviderOptions>(options => options.Level = CompressionLevel.Optimal);

    /// <summary>Call it after routing.</summary>
    public static void UseCompression(this IApplicationBuilder app) =>
        app.UseWhen(
            context => context.GetEndpoint()?.Metadata.GetMetadata<CompressedRoute>() is not null,
            branch => branch.UseResponseCompression()
        );

    /// <summary>Only for responses without secrets, because the compressed size can reveal them despite TLS.</summary>
    public static RouteHandlerBuilder WithCompression(this RouteHandlerBuilder route) =>
        route.WithMetadata(new CompressedRoute());

    private sealed class CompressedRoute;
}
