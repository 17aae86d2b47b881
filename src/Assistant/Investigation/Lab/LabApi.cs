using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Assistant.Investigation;

/// <summary>The lab record.</summary>
/// <param name="Markdown">It quotes the notes of guests, which are untrusted text.</param>
/// <param name="Pending">Whether guests are still being read, so that a later request will return more.</param>
public sealed record LabRecordResponse(string Markdown, bool Pending);

internal static class LabApi
{
    public static void AddLabRecord(this IHostApplicationBuilder builder) =>
        builder.Services.AddSingleton<LabRecordReader>().AddSingleton<LabOutline>();

    public static void MapLabApi(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/lab-record", GetAsync)
            .WithTags("Cluster")
            .WithSummary(
                "The record of the lab as Markdown: nodes, guests, apps, storages, backups, dependencies and changes."
            )
            .RequireAuthorization("viewer")
            .AllowScoped();

    private static async Task<Ok<LabRecordResponse>> GetAsync(
        LiveClusters clusters,
        LabRecordReader reader,
        CancellationToken cancellationToken
    )
    {
        var record = await reader.ReadAsync(clusters.All, null, cancellationToken);
        var isPending = record.Clusters.Any(cluster => cluster.IsPending);
        return TypedResults.Ok(new LabRecordResponse(LabMarkdown.Write(record), isPending));
    }
}
