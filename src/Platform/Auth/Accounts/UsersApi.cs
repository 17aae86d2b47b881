using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Platform.Auth;

/// <summary>The <c>/api/users</c> endpoints: account management for administrators.</summary>
internal static class UsersApi
{
    public static void MapUsersApi(this IEndpointRouteBuilder app)
    {
        var users = app.MapGroup("/api/users")
            .WithTags("users")
            .RequireAuthorization(Policies.Admin)
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .WithMetadata(new RequestSizeLimitAttribute(8 * 1024));
        users.MapGet(
            "/",
            async (CurrentUser currentUser, UserService userService, CancellationToken cancellationToken) =>
                TypedResults.Ok(await userService.ListAsync(currentUser, cancellationToken))
        );
        users
            .MapPost("/", AddAsync)
            .RequireRecentSignIn()
            .CheckReferences<AccountReferences, CreateUserRequest>()
            .ProducesProblem(409);
        users
            .MapPatch("/{name}", UpdateAsync)
            .RequireRecentSignIn()
            .CheckReferences<AccountReferences, UpdateUserRequest>()
            .ProducesProblem(404)
            .ProducesProblem(409);
        users
            .MapDelete("/{name}", RemoveAsync)
            .RequireRecentSignIn()
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary(
                "Removes an account. With takeWallLinks=true, its wall links pass to you instead of being revoked."
            );
    }

    private static async Task<Results<Created<UserView>, ProblemHttpResult>> AddAsync(
        CreateUserRequest request,
        IScopeMatcher scopes,
        CurrentUser currentUser,
        UserService userService,
        CancellationToken cancellationToken
    )
    {
        if (request.Scope?.Validate() is { } error)
        {
            return ApiError.BadRequest("SCOPE_INVALID", error).ToProblem();
        }

        if (
            await userService.AddAsync(
                request.Name,
                ParseRole(request.Role),
                request.Password,
                currentUser.Name,
                request.Scope,
                cancellationToken
            )
            is not UserChangeResult.Success
                and var result
        )
        {
            return ToProblem(result, request.Name);
        }

        return await userService.FindAsync(request.Name, currentUser, cancellationToken) is { } user
            ? TypedResults.Created(
                $"/api/users/{request.Name}",
                user with
                {
                    Warnings = scopes.FindWarnings(user.Scope),
                }
            )
            : ToProblem(UserChangeResult.NotFound, request.Name);
    }

    private static async Task<Results<Ok<UserView>, ProblemHttpResult>> UpdateAsync(
        string name,
        UpdateUserRequest request,
        IScopeMatcher scopes,
        CurrentUser currentUser,
        UserService userService,
        CancellationToken cancellationToken
    )
    {
        if (request.Scope?.Validate() is { } error)
        {
            return ApiError.BadRequest("SCOPE_INVALID", error).ToProblem();
        }

        // A pattern does not apply to an empty value.
        if (request.Role is "")
        {
            return ApiError.BadRequest("ROLE_INVALID", CreateUserRequest.RoleMessage).ToProblem();
        }

        var scope = request.HasScope ? new ScopeChange(request.Scope) : null;
        AccountRole? role = request.Role is { } text ? ParseRole(text) : null;
        if (
            await userService.UpdateAsync(
                name,
                role,
                request.Password,
                scope,
                request.KeepAccess is true,
                currentUser.Name,
                cancellationToken
            )
            is not UserChangeResult.Success
                and var result
        )
        {
            return ToProblem(result, name);
        }

        return await userService.FindAsync(name, currentUser, cancellationToken) is { } user
            ? TypedResults.Ok(user with { Warnings = scopes.FindWarnings(user.Scope) })
            : ToProblem(UserChangeResult.NotFound, name);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RemoveAsync(
        string name,
        bool? takeWallLinks,
        CurrentUser currentUser,
        UserService userService,
        CancellationToken cancellationToken
    ) =>
        await userService.RemoveAsync(name, currentUser.Name, takeWallLinks is true, cancellationToken)
            is not UserChangeResult.Success
                and var result
            ? ToProblem(result, name)
            : TypedResults.NoContent();

    private static AccountRole ParseRole(string text) => Enum.Parse<AccountRole>(text, ignoreCase: true);

    private static ProblemHttpResult ToProblem(UserChangeResult result, string name) =>
        result switch
        {
            UserChangeResult.NameTaken => AuthApi.Problem(
                409,
                "USER_EXISTS",
                "The name is taken",
                $"An account named {name} already exists."
            ),
            UserChangeResult.SsoAccount => ApiError
                .Conflict("SSO_ACCOUNT", $"{name} signs in through single sign-on and cannot have a password.")
                .ToProblem(),
            UserChangeResult.LastAdmin => AuthApi.Problem(
                409,
                "LAST_ADMIN",
                "At least one administrator is required",
                $"{name} is the only administrator with a password. Add another administrator first."
            ),
            UserChangeResult.ScopedAdmin => ApiError
                .BadRequest("SCOPE_INVALID", "An administrator cannot have a scope. Remove it or choose another role.")
                .ToProblem(),
            _ => AuthApi.Problem(
                404,
                "USER_UNKNOWN",
                "Account not found",
                "No account has that name. GET /api/users lists all accounts."
            ),
        };
}

public sealed record CreateUserRequest
{
    internal const string RolePattern = "device|viewer|operator|admin";
    internal const string RoleMessage = "The role must be device, viewer, operator or admin.";

    [Required, Pattern(Account.NamePattern, ErrorMessage = Account.NameFormatMessage)]
    public required string Name { get; init; }

    [Required, Pattern(RolePattern, ErrorMessage = RoleMessage)]
    public required string Role { get; init; }

    [
        Required,
        StringLength(
            LoginRequest.MaxPasswordLength,
            MinimumLength = AdminPasswordFile.MinLength,
            ErrorMessage = AdminPasswordFile.LengthMessage
        )
    ]
    public required string Password { get; init; }

    /// <summary>Limits the account to a part of the infrastructure. Not allowed for administrators.</summary>
    public AccessScope? Scope { get; init; }
}

public sealed record UpdateUserRequest
{
    [Pattern(CreateUserRequest.RolePattern, ErrorMessage = CreateUserRequest.RoleMessage)]
    public string? Role { get; init; }

    [StringLength(
        LoginRequest.MaxPasswordLength,
        MinimumLength = AdminPasswordFile.MinLength,
        ErrorMessage = AdminPasswordFile.LengthMessage
    )]
    public string? Password { get; init; }

    /// <summary>Keeps the account's API keys, connected apps and wall links, which a new password revokes by default.</summary>
    public bool? KeepAccess { get; init; }

    /// <summary>The new scope. Null grants unrestricted access; omit the field to keep the current scope.</summary>
    public AccessScope? Scope
    {
        get;
        // Not init: the JSON source generator would call it even if the field is absent.
        set => (field, HasScope) = (value, true);
    }

    internal bool HasScope { get; private set; }
}
