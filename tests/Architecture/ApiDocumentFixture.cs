using System.Collections.Concurrent;
using Jarvis.Server;
using Jarvis.Server.Platform.Hosting;
using Jarvis.Server.Platform.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.OpenApi;

namespace Jarvis.Architecture;

/// <summary>Builds the document of <c>/openapi/v1.json</c> without starting the server.</summary>
public sealed class ApiDocumentFixture : IAsyncLifetime
{
    private readonly DirectoryInfo _dataFolder = Directory.CreateTempSubdirectory("jarvis-openapi-");

    internal string Json { get; private set; } = "";

    /// <summary>Every C# type that has a named schema, with that name.</summary>
    internal ConcurrentDictionary<Type, string> SchemaNames { get; } = new();

    public async ValueTask InitializeAsync()
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        await using var errors = new StringWriter();
        await using var app = await Product.BuildAsync(
            HostingSetup.CreateIsolatedBuilder([new("Data:Folder", _dataFolder.FullName)]),
            errors,
            builder => builder.Services.PostConfigure<OpenApiOptions>(OpenApiSetup.DocumentName, RecordSchemaNames)
        ) ?? throw new InvalidOperationException(errors.ToString());

        // Registers the mapped endpoints, which otherwise happens when the server starts.
        app.UseEndpoints(_ => { });
        var document = await app
            .Services.GetRequiredKeyedService<IOpenApiDocumentProvider>(OpenApiSetup.DocumentName)
            .GetOpenApiDocumentAsync(cancellationToken);
        Json = await document.SerializeAsJsonAsync(OpenApiSpecVersion.OpenApi3_1, cancellationToken);
    }

    public ValueTask DisposeAsync()
    {
        _dataFolder.Delete(recursive: true);
        return ValueTask.CompletedTask;
    }

    private void RecordSchemaNames(OpenApiOptions options)
    {
        var createName = options.CreateSchemaReferenceId;
        options.CreateSchemaReferenceId = typeInfo =>
        {
            var name = createName(typeInfo);
            if (name is not null)
            {
                SchemaNames[Nullable.GetUnderlyingType(typeInfo.Type) ?? typeInfo.Type] = name;
            }

            return name;
        };
    }
}
