using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>The <c>/api/audit</c> endpoints: query, export and verify the audit log.</summary>
internal static class AuditApi
{
    private const int MaxPageSize = 1000;

    [Limit("Rows in one export of the audit log")]
    private const int MaxExportRows = 100_000;
    private const int MaxFilterLength = 200;
    private static readonly byte[] LineEnd = "\n"u8.ToArray();

    public static void MapAuditApi(this IEndpointRouteBuilder app)
    {
        var audit = app.MapGroup("/api/audit")
            .WithTags("Safety")
            .RequireAuthorization(Policies.Admin)
            .AddEndpointFilter(VerdictResults.HandleStoreUnavailableAsync);
        audit
            .MapGet("", Read)
            .Produces<AuditPage>()
            .ProducesProblem(400)
            .WithSummary("Lists matching audit rows, newest first.");
        audit
            .MapGet("/export", Export)
            .Produces<AuditRowView>(contentType: "application/x-ndjson")
            .ProducesProblem(400)
            .WithSummary(
                "Exports up to 100,000 matching audit rows as JSON Lines. "
                    + "If there are more, the last line contains a cursor."
            );
        audit.MapGet("/verify", Verify).WithSummary("Verifies the hash chain of the audit log.");
        audit.MapGet("/{auditId}", GetByAuditId).WithSummary("Returns the audit rows of one call.");
    }

    private static IResult Read(SafetyKernel kernel, [AsParameters] AuditQuery query, int? limit)
    {
        if (query.Validate() is { } error)
        {
            return error;
        }

        var pageSize = Math.Clamp(limit ?? 100, 1, MaxPageSize);
        var rows = kernel.Audit.Read(query.Before ?? long.MaxValue, pageSize, query.Filter);
        return TypedResults.Ok(new AuditPage([.. rows.Select(ToView)], rows.Count == pageSize ? rows[^1].Seq : null));
    }

    private static IResult Export(
        SafetyKernel kernel,
        [AsParameters] AuditQuery query,
        TimeProvider time,
        HttpContext context
    )
    {
        if (query.Validate() is { } error)
        {
            return error;
        }

        // Read the first page before the response starts, so that a store failure still produces an error response.
        var page = kernel.Audit.Read(query.Before ?? long.MaxValue, MaxPageSize, query.Filter);
        return TypedResults.Stream(
            WriteAsync,
            "application/x-ndjson",
            $"jarvis-audit-{Timestamps.FormatForName(time.GetUtcNow())}.jsonl"
        );

        async Task WriteAsync(Stream body)
        {
            for (var written = 0; page.Count > 0; )
            {
                foreach (var row in page)
                {
                    await JsonSerializer.SerializeAsync(
                        body,
                        ToView(row),
                        GateJson.Default.AuditRowView,
                        context.RequestAborted
                    );
                    await body.WriteAsync(LineEnd, context.RequestAborted);
                }

                await body.FlushAsync(context.RequestAborted);
                written += page.Count;
                if (page.Count < MaxPageSize)
                {
                    return;
                }

                var last = page[^1].Seq;
                if (written >= MaxExportRows)
                {
                    await JsonSerializer.SerializeAsync(
                        body,
                        new AuditExportEnd(last),
                        GateJson.Default.AuditExportEnd,
                        context.RequestAborted
                    );
                    await body.WriteAsync(LineEnd, context.RequestAborted);
                    return;
                }

                page = kernel.Audit.Read(last, MaxPageSize, query.Filter);
            }
        }
    }

    private static AuditPage GetByAuditId(string auditId, SafetyKernel kernel) =>
        new([.. kernel.Audit.Of(auditId).Select(ToView)], null);

    private static AuditVerification Verify(SafetyKernel kernel, CancellationToken cancellationToken) =>
        kernel.Audit.Verify(cancellationToken);

    // The approval ID is omitted: it is meant for approvers, not for everyone who receives audit rows.
    private static AuditRowView ToView(AuditRow row) =>
        new(
            row.Seq,
            row.Id,
            row.Part,
            row.At,
            row.Kind,
            row.Actor,
            row.Channel,
            row.Tool,
            row.Tier,
            row.Verdict,
            row.Digest,
            row.Text
        );

    internal sealed record AuditQuery
    {
        /// <summary>A substring of the actor, such as <c>person:anna</c>.</summary>
        public string? Actor { get; init; }

        /// <summary>The exact tool name.</summary>
        public string? Tool { get; init; }

        /// <summary>The exact verdict, such as <c>DENY_KILL</c>.</summary>
        public string? Verdict { get; init; }

        public DateTimeOffset? From { get; init; }

        public DateTimeOffset? Until { get; init; }

        /// <summary>A substring of the payload.</summary>
        public string? Text { get; init; }

        /// <summary>Returns only rows before this sequence number.</summary>
        public long? Before { get; init; }

        public AuditFilter Filter =>
            new(NullIfEmpty(Actor), NullIfEmpty(Tool), NullIfEmpty(Verdict), From, Until, NullIfEmpty(Text));

        public IResult? Validate()
        {
            if (new[] { Actor, Tool, Verdict, Text }.Any(t => t?.Length > MaxFilterLength))
            {
                return VerdictResults.Problem(
                    new(VerdictCode.DenyArgs, $"Each filter value must be at most {MaxFilterLength} characters long."),
                    null
                );
            }

            return From >= Until
                ? VerdictResults.Problem(new(VerdictCode.DenyArgs, "from must be earlier than until."), null)
                : null;
        }

        private static string? NullIfEmpty(string? text) => string.IsNullOrEmpty(text) ? null : text;
    }
}

/// <summary>The last line of a truncated export. Pass <c>Next</c> as <c>before</c> to continue.</summary>
public sealed record AuditExportEnd(long Next);
