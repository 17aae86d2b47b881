using System.Collections.Concurrent;
using Jarvis.Platform.Core;
using Jarvis.Server;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.OpenApi;

namespace Jarvis.Architecture;

/// <summary>Builds the document of <c>/openapi/v1.json</c> without starting the server.</summary>
[CollectionDefinition]
public sealed class ApiDocumentFixture : IAsyncLifetime, ICollectionFixture<ApiDocumentFixture>
{
    private readonly DirectoryInfo _dataFolder = Directory.CreateTempSubdirectory("jarvis-openapi-");

    private WebApplication? _app;

    /// <summary>The services of the server, which is built but not started.</summary>
    internal IServiceProvider Services => _app!.Services;

    internal string Json { get; private set; } = "";

    /// <summary>Every C# type that has a named schema, with that name.</summary>
    internal ConcurrentDictionary<Type, string> SchemaNames { get; } = new();

    public async ValueTask InitializeAsync()
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        await using var errors = new StringWriter();
        _app = await Product.BuildAsync(
            HostingSetup.CreateIsolatedBuilder([new("Data:Folder", _dataFolder.FullName)]),
            errors,
            builder => builder.Services.PostConfigure<OpenApiOptions>(OpenApiSetup.DocumentName, RecordSchemaNames)
        ) ?? throw new InvalidOperationException(errors.ToString());

        // Registers the mapped endpoints, which otherwise happens when the server starts.
        _app.UseEndpoints(_ => { });
        var document = await _app
            .Services.GetRequiredKeyedService<IOpenApiDocumentProvider>(OpenApiSetup.DocumentName)
            .GetOpenApiDocumentAsync(cancellationToken);
        Json = await document.SerializeAsJsonAsync(OpenApiSpecVersion.OpenApi3_1, cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        if (_app is not null)
        {
            await _app.DisposeAsync();
        }

        _dataFolder.Delete(recursive: true);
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
