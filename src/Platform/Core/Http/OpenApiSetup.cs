using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using Scalar.AspNetCore;

namespace Jarvis.Platform.Core;

/// <summary>
/// Serves the OpenAPI document at <c>/openapi/v1.json</c> and the API reference at <c>/docs</c>, without external
/// resources. Scalar's default page has an inline script that the Content Security Policy blocks, so this page loads
/// the script from a file.
/// </summary>
internal static class OpenApiSetup
{
    /// <summary>The default name of <c>AddOpenApi</c>.</summary>
    public const string DocumentName = "v1";

    private const string DocsPage = """
        <!doctype html>
        <html lang="en">
        <head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"><title>Jarvis API</title></head>
        <body><div id="app"></div><script src="/docs/scalar.js"></script><script src="/docs/start.js"></script></body>
        </html>
        """;

    private const string StartScript = """
        Scalar.createApiReference('#app', {
          url: '/openapi/v1.json',
          withDefaultFonts: false,
          telemetry: false,
          hideClientButton: true,
          agent: { disabled: true },
          mcp: { disabled: true },
          showDeveloperTools: 'never',
          darkMode: true,
        });
        """;

    /// <summary>Configures the document, which each assembly registers together with its XML comments.</summary>
    public static WebApplicationBuilder AddApiDescription(this WebApplicationBuilder builder)
    {
        builder.Services.Configure<OpenApiOptions>(DocumentName, options =>
        {
            options.AddSchemaTransformer(new PropertySchemaTransformer());
            options.AddOperationTransformer(new VersionHeadersTransformer());
            options.AddDocumentTransformer(new EnumSchemaTransformer());
            options.AddDocumentTransformer(new JsonElementSchemaTransformer());
            options.AddDocumentTransformer(new ResponseSchemaTransformer());
            options.AddDocumentTransformer(
                (document, _, _) =>
                {
                    document.Info.Title = "Jarvis";
                    document.Info.Version = ProductVersion.Text;
                    document.Servers = [];
                    return Task.CompletedTask;
                }
            );
        });
        return builder;
    }

    /// <summary>
    /// Adds a text format to a declared 200 response. A second <c>Produces</c> call would replace the first.
    /// </summary>
    public static RouteHandlerBuilder AlsoProducesText(this RouteHandlerBuilder endpoint, string contentType) =>
        endpoint.AddOpenApiOperationTransformer(
            (operation, _, _) =>
            {
                operation.Responses!["200"].Content![contentType] = new OpenApiMediaType
                {
                    Schema = new OpenApiSchema { Type = JsonSchemaType.String },
                };
                return Task.CompletedTask;
            }
        );

    public static void Map(WebApplication app)
    {
        // Generating it takes a second of CPU time, which anyone could otherwise demand again and again.
        var document = new Lazy<Task<string>>(() => GenerateAsync(app.Services));
        app.MapGet("/openapi/v1.json", async () =>
                TypedResults.Text(await document.Value, "application/json; charset=utf-8")
            )
            .AllowAnonymous()
            .ExcludeFromDescription();
        app.MapGet("/docs", () => TypedResults.Text(DocsPage, "text/html; charset=utf-8"))
            .AllowAnonymous()
            .ExcludeFromDescription();
        app.MapGet("/docs/start.js", () => TypedResults.Text(StartScript, "text/javascript; charset=utf-8"))
            .AllowAnonymous()
            .ExcludeFromDescription();
        app.MapScalarApiReference("/docs").AllowAnonymous();
    }

    private static async Task<string> GenerateAsync(IServiceProvider services)
    {
        var provider = services.GetRequiredKeyedService<IOpenApiDocumentProvider>(DocumentName);
        var document = await provider.GetOpenApiDocumentAsync();
        return await document.SerializeAsJsonAsync(OpenApiSpecVersion.OpenApi3_1);
    }
}
