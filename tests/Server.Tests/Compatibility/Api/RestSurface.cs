using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.AspNetCore.Mvc.ApiExplorer;
using Microsoft.AspNetCore.Mvc.Infrastructure;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Tests.Compatibility.Api;

/// <summary>Every route, with the parameters, request body and success responses that its handler declares.</summary>
internal static partial class RestSurface
{
    public static IEnumerable<SurfaceEntry> Collect(IServiceProvider services)
    {
        var schema = new WireSchema(services.GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions);
        var routes =
            from endpoint in services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? ["ANY"]
            select new SurfaceEntry(RouteName(method, endpoint.RoutePattern.RawText));
        var details = services
            .GetRequiredService<IApiDescriptionGroupCollectionProvider>()
            .ApiDescriptionGroups.Items.SelectMany(group => group.Items)
            .SelectMany(operation => Describe(operation, schema));
        return routes.Concat(details);
    }

    private static List<SurfaceEntry> Describe(ApiDescription operation, WireSchema schema)
    {
        var route = RouteName(operation.HttpMethod, operation.RelativePath);
        var entries = new List<SurfaceEntry>();
        foreach (var parameter in operation.ParameterDescriptions)
        {
            if (parameter.Source == BindingSource.Body)
            {
                var path = SurfaceEntry.Join(route, "body");
                entries.AddRange(schema.Describe(path, parameter.Type, Direction.Input, parameter.IsRequired));
            }
            else if (parameter.Source != BindingSource.Path)
            {
                // Query and header names are case-insensitive.
                var path = SurfaceEntry.Join(route, $"{parameter.Source.Id} {parameter.Name}".ToLowerInvariant());
                var type = Nullable.GetUnderlyingType(parameter.Type) ?? parameter.Type;
                var info = (parameter.ParameterDescriptor as IParameterInfoParameterDescriptor)?.ParameterInfo;
                var (min, max) = WireSchema.GetLimits(info?.GetCustomAttributes(inherit: true) ?? []);
                entries.Add(
                    schema
                        .Describe(path, type, Direction.Input, parameter.IsRequired)[0]
                        .With(Trait.Min, Convert.ToString(min, CultureInfo.InvariantCulture))
                        .With(Trait.Max, Convert.ToString(max, CultureInfo.InvariantCulture))
                );
            }
        }

        foreach (var response in operation.SupportedResponseTypes.Where(r => r.StatusCode is >= 200 and < 300))
        {
            var path = SurfaceEntry.Join(route, $"{response.StatusCode}");
            if (response.Type is null || response.Type == typeof(void))
            {
                entries.Add(new(path));
                continue;
            }

            entries.Add(new SurfaceEntry(path).With(Trait.Has, response.ApiResponseFormats.Select(f => f.MediaType)));
            entries.AddRange(schema.Describe(SurfaceEntry.Join(path, "body"), response.Type, Direction.Output));
        }

        return entries;
    }

    // The name of a route parameter is not part of the URL.
    private static string RouteName(string? method, string? pattern) =>
        $"{method} /{RouteParameter.Replace(pattern ?? "", "{}").Trim('/')}";

    [GeneratedRegex(@"\{[^/]*?\}(?=[/.]|$)")]
    private static partial Regex RouteParameter { get; }
}
