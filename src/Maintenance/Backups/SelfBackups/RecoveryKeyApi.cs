using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>The <c>/api/recovery-key</c> endpoints for the key that encrypts the secrets in backups of Jarvis.</summary>
internal static class RecoveryKeyApi
{
    public static void MapRecoveryKeyApi(this IEndpointRouteBuilder app)
    {
        var group = app.MapGroup("/api/recovery-key")
            .WithTags("setup")
            .RequireAuthorization(Policies.Admin)
            .AddEndpointFilter(new StorageErrorFilter("the recovery key"));
        group
            .MapGet("", (RecoveryKeyService service) => TypedResults.Ok(service.GetStatus()))
            .WithSummary("Returns whether an administrator has stored the recovery key.");
        group
            .MapGroup("/reveal")
            .RequireRecentAdminAuthentication()
            .MapPost("", (RecoveryKeyService service, CurrentUser user) => TypedResults.Ok(service.Reveal(user.Name)))
            .WithSummary("Returns the recovery key, and creates it if necessary. Requires a recent sign-in.");
        group
            .MapPost("/confirm", (ConfirmRecoveryKeyRequest request, RecoveryKeyService service, CurrentUser user) =>
                service.Confirm(request.Id, user.Name).ToHttpResult()
            )
            .ProducesProblem(409)
            .WithSummary("Records that the recovery key is stored outside this machine.");
    }
}

/// <summary>The state of the recovery key.</summary>
/// <param name="Id">Identifies the key without revealing it. Null until the key is first shown or used.</param>
/// <param name="Stored">Whether an administrator has confirmed that the key is stored.</param>
/// <param name="NeedsReminder">Whether the key exists but is not stored.</param>
public sealed record RecoveryKeyStatus(string? Id, bool Stored, bool NeedsReminder);

/// <summary>The recovery key with its ID.</summary>
public sealed record RecoveryKeyView(string Id, string Key)
{
    // Records print their members by default, and the key must never be logged.
    public override string ToString() => nameof(RecoveryKeyView);
}

[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ConfirmRecoveryKeyRequest
{
    /// <summary>The ID of the key that was stored.</summary>
    [Required, MaxLength(64)]
    public required string Id { get; init; }
}
